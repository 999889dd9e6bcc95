package hoxton;

import java.util.Arrays;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;
import org.springframework.cloud.netflix.zuul.EnableZuulProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** The applications of HoxtonIT, which compiles them with Java 8. The first argument names one of them. */
public class Applications {
    public static void main(String[] arguments) throws ClassNotFoundException {
        SpringApplication.run(
                Class.forName(Applications.class.getName() + "$" + arguments[0]),
                Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    @EnableAutoConfiguration
    @RestController
    public static class Orders {
        @Value("${eureka.instance.instance-id}")
        String id;

        @GetMapping("/id")
        public String id() {
            return id;
        }
    }

    @EnableAutoConfiguration
    @EnableZuulProxy
    @RestController
    public static class Gateway {
        @Autowired
        RestTemplate ribbon;

        @Bean
        @LoadBalanced
        static RestTemplate ribbon() {
            return new RestTemplate();
        }

        @GetMapping("/ribbon")
        public String call() {
            return ribbon.getForObject("http://orders/id", String.class);
        }
    }

    @EnableAutoConfiguration
    @EnableEurekaServer
    public static class Server {}
}
