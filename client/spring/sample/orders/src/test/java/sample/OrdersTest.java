package sample;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.rollcall.spring.test.TestRegistry;
import io.rollcall.spring.test.WithRollcall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@WithRollcall
class OrdersTest {
    @Test
    void an_order_has_the_price_of_the_shop(TestRegistry registry, @Value("${local.server.port}") int port)
            throws IOException {
        HttpServer shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext("/prices/tea", request -> {
            request.sendResponseHeaders(200, 0);
            request.getResponseBody().write("7 EUR".getBytes());
            request.close();
        });
        shop.start();
        registry.register("shop", shop.getAddress().getPort());

        String order = RestClient.create("http://localhost:" + port)
                .get()
                .uri("/orders/tea")
                .retrieve()
                .body(String.class);

        assertThat(order).isEqualTo("1 tea for 7 EUR, from port " + port);
        shop.stop(0);
    }
}
