package shop;

import java.io.IOException;
import java.sql.DriverManager;
import java.util.Arrays;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

/** Prints facts about itself, which the test compares. It then runs until its input ends. */
@SpringBootApplication(scanBasePackages = {"shop", "db"})
@EnableCaching
public class Shop {

    public static void main(String[] arguments) throws IOException {
        try (ConfigurableApplicationContext shop = SpringApplication.run(Shop.class, arguments)) {
            ConditionEvaluationReport.get(shop.getBeanFactory())
                    .getConditionAndOutcomesBySource()
                    .forEach((source, outcomes) -> {
                        if (outcomes.isFullMatch()) {
                            fact("configuration " + source);
                        }
                    });
            Arrays.stream(shop.getBeanDefinitionNames()).forEach(name -> fact("bean " + name));
            DriverManager.drivers()
                    .forEach(driver -> fact("driver " + driver.getClass().getName()));
            Prices prices = shop.getBean(Prices.class);
            fact("prices " + prices.of(7) + " " + prices.of(7) + " after calls: " + prices.calls());
            fact("end");
            System.in.readAllBytes();
        }
    }

    public static void fact(String text) {
        System.out.println("FACT " + text);
    }
}
