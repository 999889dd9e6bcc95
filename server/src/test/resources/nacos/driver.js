// The same as Driver.java, for the Node.js client.
const readline = require('node:readline');
const { NacosNamingClient } = require('nacos');

const [serverList, namespace, username, password] = process.argv.slice(2);
const logger = { debug() {}, info() {}, warn: console.log, error: console.log };
const naming = new NacosNamingClient({ logger, serverList, namespace, username, password });
const events = {};

const commands = {
  status: () => naming.getServerStatus(),
  register: ({ service, group, instance }) => naming.registerInstance(service, instance, group),
  deregister: ({ service, group, instance }) => naming.deregisterInstance(service, instance, group),
  query: ({ service, group }) => naming.getAllInstances(service, group, '', false),
  // Without clusters, this client subscribes only to DEFAULT.
  subscribe: ({ service, group }) =>
    naming.subscribe({ serviceName: service, groupName: group, clusters: 'DEFAULT,east' }, (hosts) => {
      events[service] = hosts;
    }),
  event: ({ service }) => events[service] ?? [],
};

async function main() {
  await naming.ready();
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const command = JSON.parse(line);
    try {
      console.log('answer', JSON.stringify({ result: (await commands[command.do](command)) ?? 'done' }));
    } catch (error) {
      console.log('answer', JSON.stringify({ error: error.message }));
    }
  }
  process.exit(0);
}

main();
