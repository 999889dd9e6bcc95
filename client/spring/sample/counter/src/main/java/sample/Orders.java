package sample;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@FeignClient("orders")
interface Orders {
    @GetMapping("/orders/{item}")
    String order(@PathVariable String item);
}
