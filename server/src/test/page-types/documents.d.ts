// The documents that the page reads from its node, with the fields that it uses.

declare const uPlot: typeof import("uplot");

type Child = import("preact").ComponentChildren;
type Tone = "good" | "warn" | "bad" | "info" | "plain";
type InstanceName = { app: string; id: string };

type EurekaPort = { $: number; "@enabled": string };
type EurekaInstance = {
  instanceId?: string; app: string; hostName: string; ipAddr: string; status: string; overriddenStatus?: string;
  port?: EurekaPort; securePort?: EurekaPort; vipAddress?: string; homePageUrl?: string; statusPageUrl?: string;
  metadata?: Record<string, string>; dataCenterInfo?: { metadata?: Record<string, string> };
  leaseInfo?: { registrationTimestamp: number; durationInSecs: number };
};
type WatchChange = { action: "DELETED"; app: string; id: string }
  | { action: "ADDED" | "MODIFIED"; instance: EurekaInstance };

type Identity = { name: string | null; role: string; patterns: string[]; namespaces: string[] };
type DrainReport = { nodes: { name: string; state: string; dead?: boolean }[] };

type Change = InstanceName & {
  at: string; event: string; says: string; by: string | null; node: string; times: number; address: string | null;
  host: string | null; kind: string;
};
type PageState = {
  commit: string | null; commitDate: string | null;
  node: string; version: string; now: string; demo: boolean; lost: Change[];
  checkProblems: (InstanceName & { why: string })[]; remembered: InstanceName[]; held: InstanceName[];
};
type Finding = { result: "NOTE" | "PROBLEM"; what: string; change: string };
type Findings = { node: Finding[]; raft: Finding[] };
type Place = { namespace: string; app: string; instances: number };
type Changes = { changes: Change[] };

type Verdict = {
  name: string; verdict: string; since: string | null; up: number; instances: number; reason: string;
  flapping: string[]; fallback: string | null;
};
type Outage = {
  app: string; story: string[]; next: string | null; sharedHost: string | null; sharedZone: string | null; lostCount: number;
  lost: { id: string; address: string | null; host: string | null; zone: string | null; since: string | null; says: string }[];
};

type Unlisted = InstanceName & {
  host: string; zone: string; address: string; status: string | null; override: string | null; at: string | null;
  says: string;
};
type UnlistedInstances = { instances: Unlisted[]; isCut: boolean };
type Preview = {
  instances: { instance: InstanceName & { namespace: string }; problem: string | null }[]; matches: number;
  lastOf: string[]; values?: { name: string; value: string }[]; up?: number;
} & Partial<Pick<Maintenance, "warnings" | "waitsFor" | "delaySeconds">>;
type StoredEntry = {
  version: number;
  registered: { hostName: string; ipAddr: string; port: number | null; metadata: Record<string, string> };
};

type Selector = {
  namespace: string; app: string | null; id: string | null; host: string | null; zone: string | null; where: string[];
};
type Rule = Selector & { reason: string; by: string; hasLogin: boolean; since: string; until: string | null };
type RuleList = { rules: { rule: Rule }[]; refusal: string | null };
type Maintenance = {
  state: "PREVIEW" | "WAITING" | "INCOMPLETE" | "DONE"; message: string;
  waitsFor: "NODES" | "WATCHERS" | "DELAY" | "INSTANCES" | null; secondsLeft: number | null; delaySeconds: number;
  lastOf: string[]; matches: number; instances: Preview["instances"]; warnings: string[];
};

type Hold = { held: InstanceName[] };
type NodeSummary = { node: string; links: Record<string, string>; holds: Hold[]; outage: string | null };
type Summaries = { nodes: NodeSummary[]; holds: Finding[] };

type SetValue = { name: string; value: string; by: string; at: string };
type LeaseFacts = {
  id: string; home: string | null; renewedSecondsAgo: number | null; secondsLeft: number | null;
  protocol: string | null; registeredBy: string | null; values: SetValue[];
};
type Leases = { leases: LeaseFacts[] };

type Traffic = { id: string; weight: number; share: number; byOperator: boolean; weights: "EQUAL" | "REGISTERED" | "SET" };

type Caller = {
  address: string; identity: string | null; protocol: string; namespace: string; readSecondsAgo: number | null;
  nodes: string[]; application?: string | null;
};
type Dependency = { name: string; namespace: string; instances: number };
/** An older node leaves out the optional fields. */
type Callers = {
  callers: Caller[]; wholeList: Record<string, number>; gaps: string[];
  calledBy?: Dependency[]; calls?: Dependency[]; instancesWithWholeList?: number;
};

type Check = { standing: string; what: string | null; target: string | null; node: string | null; says: string };
type Story = {
  cause: string; next: string; doubtsAddress: boolean; address: string[]; check: Check | null; notAsked: string[];
  nodes: { node: string; known: boolean; story: string[] }[]; events: Change[];
};

type Sample = { at: number; statuses: Record<string, number>; renewals: number; changes: number; lagMillis: number };
type Series = { samples: Sample[] };

type ClusterNode = {
  name: string; self: boolean; vouchedMillisAgo: number | null; behind: number; homes: number; hidden: number;
};
type ClusterPeer = {
  address: string; node: string | null; link: string; detail: string | null; queued: number;
  digest: { millisAgo: number | null; result: string | null };
};
type EurekaPeer = {
  address: string; link: string; detail: string | null; acknowledgedMillisAgo: number | null; queued: number;
};
type Remote = { name: string; urls: string[]; state: string; instances: number; readMillisAgo: number | null };
type FailedOver = { namespace: string; app: string; origin: string; sinceMillisAgo: number };
type OwnInstance = {
  id: string; status: string; overriddenStatus: string | null; hostName: string; mode: string; maintenance?: Rule[];
};
type Cluster = {
  node: string; ready: boolean; alone: boolean; mesh: { summary: string }; remotes: Remote[]; failovers: FailedOver[];
  nodes: ClusterNode[]; peers: ClusterPeer[]; eureka: { peers: EurekaPeer[]; onlyThroughEureka: number };
  heap: { liveBytes: number; maxBytes: number; budgetBytes: number; shares: Record<string, HeapShare> };
};
type HeapShare = { usedBytes: number; capacityBytes: number };

type RaftMember = {
  name: string; address: string | null; role: string | null; reachable: boolean; lag: number | null;
};
type Raft = { state: string; term?: number; entries?: number; members?: RaftMember[] };
type Namespaces = { namespaces: { name: string }[] };
