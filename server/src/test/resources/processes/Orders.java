package processes;

import java.util.Scanner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.context.refresh.ContextRefresher;

/** The application of ProcessNamesIT, for each version of Spring Cloud. A line of input refreshes its configuration. */
@EnableAutoConfiguration
public class Orders {
    public static void main(String[] arguments) {
        ContextRefresher refresher =
                SpringApplication.run(Orders.class, arguments).getBean(ContextRefresher.class);
        System.out.println("orders has started");
        for (Scanner input = new Scanner(System.in); input.hasNextLine(); input.nextLine()) {
            refresher.refresh();
        }
    }
}
