package sample;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CounterController {
    private final Orders orders;

    CounterController(Orders orders) {
        this.orders = orders;
    }

    @GetMapping("/basket")
    String basket() {
        return orders.order("tea");
    }
}
