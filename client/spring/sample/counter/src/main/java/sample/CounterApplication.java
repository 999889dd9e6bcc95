package sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.openfeign.EnableFeignClients;

/** Asks for orders with OpenFeign, and is a servlet gateway to them. */
@SpringBootApplication
@EnableFeignClients
public class CounterApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(CounterApplication.class, arguments);
    }
}
