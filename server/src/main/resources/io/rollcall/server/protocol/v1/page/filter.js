// Filters a registry that the page has whole, as the node filters a large one.

export const STATUSES = ["UP", "DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN"];

/** An IPv6 address gets brackets, as in a URL. */
export const hostAndPort = (host, port) => `${host.includes(":") && !host.startsWith("[") ? `[${host}]` : host}:${port}`;

export const isEmpty = ({ filter, statuses }) => filter.trim() === "" && statuses.size === 0;

/** What of an answer matches a view: the same answer with fewer applications, instances and counts. */
export function filtered(answer, view) {
  if (isEmpty(view)) return answer;
  const words = view.filter.toLowerCase().split(/\s+/).filter(Boolean);
  const statuses = {};
  const applications = [];
  let matching = 0;
  for (const application of answer.applications) {
    const instances = application.instances.filter((instance) => {
      const text = textOf(application.name, instance);
      if (!words.every((word) => text.includes(word))) return false;
      statuses[instance.status] = (statuses[instance.status] ?? 0) + 1;
      return view.statuses.size === 0 || view.statuses.has(instance.status);
    });
    matching += instances.length;
    if (instances.length > 0) applications.push({ ...application, instances, matching: instances.length });
  }
  return { ...answer, applications, statuses, matching, matchingApplications: applications.length };
}

/** All that a word may occur in, each thing on a line of its own. */
function textOf(application, { id, hostName, ipAddr, port, securePort, metadata }) {
  const addresses = [hostName, ipAddr].flatMap((host) => [host, hostAndPort(host, port), hostAndPort(host, securePort)]);
  const pairs = Object.entries(metadata).map(([name, value]) => `${name}=${value}`);
  return [application, id, ...addresses, ...pairs].join("\n").toLowerCase();
}
