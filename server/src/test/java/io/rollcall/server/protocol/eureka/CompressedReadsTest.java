package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each list is compressed if the client accepts gzip. Netflix Eureka does not compress a single application. */
class CompressedReadsTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @BeforeEach
    void fill() {
        for (int i = 0; i < 50; i++) {
            node.register(LocalNode.instance("SHOP", "shop-" + i).withVips(new Vips("shop", null)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/eureka/apps/SHOP, application/json, full",
        "/eureka/apps/SHOP, application/xml, full",
        "/eureka/apps/SHOP, application/json, compact",
        "/eureka/vips/shop, application/json, full",
        "/eureka/apps, application/json, full",
        "/eureka/apps, application/xml, compact",
        "/eureka/apps/delta, application/json, full"
    })
    void a_compressed_list_has_the_same_content_and_is_much_smaller(String path, String accept, String form)
            throws Exception {
        HttpAnswer plain = node.get(path, "Accept", accept, "X-Eureka-Accept", form, "Accept-Encoding", "identity");
        HttpAnswer packed = node.get(path, "Accept", accept, "X-Eureka-Accept", form, "Accept-Encoding", "gzip");

        assertThat(plain.header("Content-Encoding")).isEmpty();
        assertThat(packed.header("Content-Encoding")).isEqualTo("gzip");
        assertThat(packed.header("Vary")).contains("Accept-Encoding");
        assertThat(packed.text()).isEqualTo(plain.text());
        assertThat(packed.body().length).isLessThan(plain.body().length / 4);
    }
}
