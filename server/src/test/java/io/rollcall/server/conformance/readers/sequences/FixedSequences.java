package io.rollcall.server.conformance.readers.sequences;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The sequences that every build runs, by their names. */
public final class FixedSequences {
    /** Each row has the arguments of a registration, and then an operator's steps. */
    private static final List<String> ROWS = List.of(
            "; drain #",
            "; set # weight=0",
            "; set # weight=0; override # status=UP",
            "; set # weight=4 owner=anna; override # status=DOWN",
            "status=DOWN; drain #",
            "status=DOWN; set # weight=0",
            "status=DOWN; override # status=UP",
            "; eureka-metadata # owner=anna; eureka-override # status=OUT_OF_SERVICE");

    private FixedSequences() {}

    public static Map<String, String> all() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("ephemeral instances", table("by=EUREKA", ""));
        all.put("instances of Nacos clients", table("by=NACOS_HTTP", ""));
        all.put("persistent entries", table("by=NATIVE persistent", ""));
        all.put("remembered instances", table("by=LONG_LEASE", "; restart-all"));
        all.put(
                "held instances",
                table("by=EUREKA", "; wait seconds=40; many-die" + eachRow(row -> "; crash #") + "; wait seconds=40"));
        all.put("around one minute after the instance has gone", """
                1 public
                register 2 by=NACOS_HTTP; register 3 by=NACOS_HTTP; register 4 by=NACOS_GRPC; register 5 by=NACOS_HTTP
                nacos-update 2 enabled=false; nacos-update 3 enabled=false weight=5; drain 4; drain 5; set 5 weight=4
                crash 2; crash 3; crash 4; crash 5
                wait seconds=50; register 2; register 4
                wait seconds=30; register 3; register 5
                """);
        all.put("a new process and a running client after a long downtime", """
                1 public
                register 2; register 3; drain 2; drain 3; crash 2
                register 4 by=NACOS_HTTP; register 5 by=NACOS_HTTP; register 6 by=NACOS_GRPC; drain 4; drain 5; drain 6; crash 4
                restart-all seconds=120; register 2; register 4; wait seconds=10
                """);
        all.put("a native registration sets the report in both modes", """
                1 public
                register 2 by=NATIVE; register 2 status=OUT_OF_SERVICE; register 2 status=UP
                register 3 by=NATIVE persistent; register 3 status=OUT_OF_SERVICE; register 3 status=UP
                """);
        all.put("a Eureka registration takes a persistent entry out of service and back, unless it is drained", """
                1 public
                register 2 persistent; register 2 status=OUT_OF_SERVICE; register 2 status=UP
                register 2 status=OUT_OF_SERVICE; eureka-override 2 status=OUT_OF_SERVICE; register 2 status=UP
                """);
        all.put("a node misses the removal of a weight, and starts first", """
                3 public
                register 2; set 2 weight=0; stop at=b; set 2 weight=none
                restart-all order=bac gap=13; wait seconds=10
                """);
        all.put(
                "a node misses a drain and a weight, and runs alone for longer than the restart grace",
                "2 public; register 2; register 3; stop at=b; drain 2; set 3 weight=4; restart-all order=ba gap=45");
        all.put(
                "a drained Nacos instance dies long before a restart",
                "1 public; register 2 by=NACOS_HTTP; drain 2; crash 2; wait seconds=100; restart-all seconds=120; register 2");
        all.put(
                "a node misses a rollout of clients that never renew",
                "2 public; register 2 by=LONG_LEASE; stop at=b; cancel 2; register 3 by=LONG_LEASE; restart-all");
        all.put("a node with a new disk gets a long lease from its peer, and gives it back", """
                2 public
                register 2 by=LONG_LEASE; set 2 weight=4; restart-all order=ba new-disk
                wait seconds=30; stop at=a; start new-disk
                """);
        all.put(
                "a short poll has the token of writes that a restart has lost",
                "1 public; register 1; restart-all seconds=5; register 2");
        for (int seconds : new int[] {45, 120}) {
            all.put(
                    "a node misses a registration of a drained Nacos client, and starts first after " + seconds + " s",
                    """
                    2 public
                    register 1 by=NACOS_HTTP; drain 1; register 2 by=NACOS_HTTP; drain 2; register 3 by=NACOS_HTTP; drain 3
                    register 4 by=NACOS_HTTP; drain 4; register 5 by=NACOS_HTTP; drain 5; register 6 by=NACOS_HTTP; drain 6
                    stop at=b; register 1 version=2; register 2 version=2; register 3 version=2
                    register 4 version=2; register 5 version=2; register 6 version=2
                    restart-all seconds=%d order=ba; wait seconds=30
                    """.formatted(seconds));
        }
        all.put(
                "a drain replaces the offline of a Nacos update, and a new process follows a restart",
                "1 public; register 1 by=NATIVE; nacos-update 1 enabled=false; drain 1; crash 1; restart-all seconds=45; register 1");
        all.put("Eureka's route replaces the offline of a Nacos update, in both modes", """
                1 public
                register 1 status=STARTING; nacos-update 1 enabled=false; eureka-override 1
                register 2 status=STARTING persistent; nacos-update 2 enabled=false; eureka-override 2; change-mode 2
                crash 1; crash 2; wait seconds=45; register 1; register 2
                """);
        all.put("a node has a drain from before two changes of mode in its last list, and starts first", """
                3 public
                register 1; set 1 weight=2; drain 1; change-mode 1; remove-override 1; stop at=c; change-mode 1
                register 1 version=2; wait seconds=5; restart-all seconds=45 order=cba gap=15
                """);
        all.put(
                "a drained Nacos instance with the weight 0 and an operator's weight becomes persistent",
                "1 public; register 1 by=NACOS_HTTP weight=0; set 1 weight=5; drain 1; wait seconds=2; wait seconds=2; change-mode 1");
        all.put("a failed health check", """
                1 public dev
                register 1 by=NACOS_HTTP persistent check status=OUT_OF_SERVICE; toggle-check 1; wait seconds=10
                nacos-update 1 enabled=true; override 1 status=UP; drain 1; remove-override 1
                toggle-check 1; wait seconds=10
                """);
        all.put("a drain after a Nacos update ends with a cancel, and a persistent entry inherits none", """
                1 public
                register 2 by=NACOS_GRPC; register 3 by=NACOS_HTTP persistent; register 4 by=NACOS_HTTP
                nacos-update 2 enabled=false; nacos-update 3 enabled=false; set 4 weight=0
                drain 2; drain 3; drain 4; change-mode 3; cancel 2; cancel 3; crash 4
                wait seconds=30; register 2; register 3; register 4 persistent; cancel 4; register 4
                """);
        all.put("a report counts again after an update or an override", """
                1 public
                register 2 by=NACOS_GRPC; nacos-update 2 healthy=false; register 2
                register 3 status=DOWN; eureka-override 3 status=OUT_OF_SERVICE; nacos-update 3 enabled=true
                register 4 by=LONG_LEASE; drain 4; restart-all; eureka-remove-override 4
                """);
        all.put("a crash, requests of an operator, cut links and a restart in two regions", """
                2 regions
                register 1; register 3; many-die; crash 1; remove-override 1; eureka-metadata 1; eureka-metadata 1 at=b
                cut short; cut at=b; cut; heal; restart at=a new-disk
                """);
        all.put("regions that join each other list a process once, and a cancel leaves both", """
                1 regions joined
                register 3; register 1; register 4; drain 1; remove-override 1; register 2; many-die; crash 1; cancel 4
                cut; crash 2; heal; evict-held; restart-all; cancel 3
                """);
        all.put(
                "a killed last instance starts a failover, and gets no calls while the fallback is stale",
                "2 regions; register 1; register 3; many-die; crash 1 how=KILLED; eureka-metadata 1; cut; register 1");
        all.put(
                "after a restart, only the held instance whose port accepts gets calls",
                "1 regions; register 3; register 4; many-die west; crash 3 how=VANISHED; crash 4; restart-all west");
        all.put("the instances of a stopped home keep their drains and skips for ten minutes", """
                2 public
                register 2; register 3; register 4 by=NACOS_HTTP; register 5 version=2; drain 3
                crash 2; crash 3; crash 4; crash 5; stop at=a; wait seconds=55; start; remove-override 3
                restart-all; wait seconds=40; wait seconds=470; wait seconds=110
                """);
        all.put(
                "a drain leaves a remote only a skipped instance",
                "1 regions; register 3; register 4; many-die west; crash 3; drain 4; remove-override 4");
        all.put("a skip outlasts a drain, and is suspended while its whole version is held", """
                2 public dev
                register 2; register 3 by=NACOS_HTTP; register 4 at=b; register 5 version=2; register 6 version=2 at=b
                wait seconds=45; many-die; crash 2; crash 3; crash 5; wait seconds=55
                drain 4; set 6 version=3; remove-override 4; wait seconds=8; wait seconds=10; register 2
                """);
        all.put("a Nacos client registers at another node, a minute after the eviction of its held instance", """
                3 public
                register 10; wait seconds=40; many-die; crash 10; wait seconds=40; set 10 weight=0; evict-held
                wait seconds=75; register 10 by=NACOS_GRPC at=c
                """);
        all.put("both sides of a partition take changes, and the smaller one sends a Nacos client away", """
                3 public
                register 2; register 3 at=c; register 4; register 5 by=NACOS_HTTP; register 6 at=c; drain 6
                register 8 by=NACOS_GRPC at=c
                split at=c; drain 2 at=c; set 3 weight=0; cancel 4; drain 5 at=c; crash 6; register 7 at=c
                wait seconds=60; rejoin
                """);
        return all;
    }

    /** Runs all rows for one kind of instance, own and borrowed, and changes the mode there and back. */
    private static String table(String client, String preparation) {
        return "1 public dev"
                + eachRow(row -> "; register # " + client + " " + row.substring(0, row.indexOf(';')))
                + preparation
                + eachRow(row -> row.substring(row.indexOf(';')))
                + eachRow(row -> "; change-mode #")
                + eachRow(row -> "; change-mode #");
    }

    private static String eachRow(Function<String, String> steps) {
        return IntStream.range(0, ROWS.size())
                .mapToObj(index -> steps.apply(ROWS.get(index)).replace("#", Integer.toString(index + 1)))
                .collect(Collectors.joining());
    }
}
