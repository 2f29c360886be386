package shop.web;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Offers {

    public record Offer(@JsonProperty("per_cent") int discount) {}

    @GetMapping("/offer")
    @Cacheable(cacheNames = "prices", key = "'offer'")
    public Offer offer() {
        return new Offer(5);
    }
}
