package io.rollcall.benchmarks;

import io.rollcall.benchmarks.clients.ClientsCommand;
import io.rollcall.benchmarks.compare.CompareCommand;
import io.rollcall.benchmarks.consensus.ConsensusCommand;
import io.rollcall.benchmarks.crashes.CrashesCommand;
import io.rollcall.benchmarks.day.DayCommand;
import io.rollcall.benchmarks.day.ReadsCommand;
import io.rollcall.benchmarks.day.RolloutCommand;
import io.rollcall.benchmarks.dns.DnsCommand;
import io.rollcall.benchmarks.footprint.FootprintCommand;
import io.rollcall.benchmarks.kubernetes.KubernetesCommand;
import io.rollcall.benchmarks.load.LoadCommand;
import io.rollcall.benchmarks.nacos.NacosCommand;
import io.rollcall.benchmarks.scale.ScaleCommand;
import io.rollcall.benchmarks.tls.TlsCommand;
import java.util.Arrays;

/** The command line of the benchmarks. */
public final class Benchmarks {
    private static final String USAGE = """
            usage: java -jar benchmarks.jar COMMAND
              clients                            clients that follow some applications, beside Netflix's
              compare [--quick]                  beside a Spring Cloud Eureka server
              consensus writes|failover|restart  persistent entries, beside etcd
              crashes kill|cost                  crash detection in a large fleet
              day                                a fleet's ordinary day, beside Eureka
              dns                                DNS queries, beside dnsmasq
              footprint                          commands, starts and idle nodes, beside Consul
              kubernetes                         one reading of a Kubernetes remote
              nacos --address A --pid P          Nacos clients, beside a running Nacos server
              reads                              each kind of read among changes, beside Eureka
              rollout                            a rollout of the whole fleet, beside Eureka
              scale                              cost by the number and the state of instances
              tls connections|arrival|move       new TLS connections, beside Consul and Eureka
              load builds|credentials|maintenance
                                                 requests over HTTP, beside another build or setting
            With --help, a command lists its flags. See benchmarks/README.md.
            """;

    private Benchmarks() {}

    public static void main(String[] arguments) throws Exception {
        try {
            if (arguments.length == 0) {
                throw new Flags.UsageException(USAGE.strip());
            }
            run(arguments[0], Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (Flags.UsageException wrong) {
            System.err.println(wrong.getMessage());
            System.exit(2);
        }
    }

    private static void run(String command, String[] rest) throws Exception {
        switch (command) {
            case "clients" -> ClientsCommand.run(rest);
            case "compare" -> CompareCommand.run(rest);
            case "consensus" -> ConsensusCommand.run(rest);
            case "crashes" -> CrashesCommand.run(rest);
            case "day" -> DayCommand.run(rest);
            case "dns" -> DnsCommand.run(rest);
            case "footprint" -> FootprintCommand.run(rest);
            case "kubernetes" -> KubernetesCommand.run(rest);
            case "load" -> LoadCommand.run(rest);
            case "nacos" -> NacosCommand.run(rest);
            case "reads" -> ReadsCommand.run(rest);
            case "rollout" -> RolloutCommand.run(rest);
            case "scale" -> ScaleCommand.run(rest);
            case "tls" -> TlsCommand.run(rest);
            default -> throw new Flags.UsageException(USAGE.strip());
        }
    }
}
