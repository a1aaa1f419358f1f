package dev.rota.demo;

import dev.rota.demo.appcircle.AppcircleProduct;
import dev.rota.demo.ejabberd.EjabberdProduct;
import dev.rota.demo.etcd.EtcdProduct;
import dev.rota.demo.mattermost.MattermostProduct;
import dev.rota.demo.nextcloud.NextcloudProduct;
import dev.rota.demo.rabbitmq.RabbitProduct;
import dev.rota.demo.seafile.SeafileProduct;
import java.util.List;
import java.util.function.Function;

/** The products that can be demonstrated, by name. */
final class Products {
    /** The product with the fewest prerequisites comes first. */
    private static final List<Kind> ALL = List.of(
            new Kind("sample", SampleProduct::new, SampleProduct.TARGETS, SampleProduct.PHASES),
            new Kind("ejabberd", EjabberdProduct::new, EjabberdProduct.TARGETS, EjabberdProduct.PHASES),
            new Kind("seafile", SeafileProduct::new, SeafileProduct.TARGETS, SeafileProduct.PHASES),
            new Kind("mattermost", MattermostProduct::new, MattermostProduct.TARGETS, MattermostProduct.PHASES),
            new Kind("appcircle", AppcircleProduct::new, AppcircleProduct.TARGETS, AppcircleProduct.PHASES),
            new Kind("nextcloud", NextcloudProduct::new, NextcloudProduct.TARGETS, NextcloudProduct.PHASES),
            new Kind("rabbitmq", RabbitProduct::fromTarballs, RabbitProduct.TARGETS, List.of()),
            new Kind("etcd", EtcdProduct::new, EtcdProduct.TARGETS, EtcdProduct.PHASES));

    static final List<String> NAMES = ALL.stream().map(Kind::name).toList();

    private record Kind(String name, Function<Site, Product> factory, List<String> targets, List<String> phases) {}

    private Products() {}

    static Product of(String name, Site site) {
        return kind(name).factory().apply(site);
    }

    /** The product for an operation. RabbitMQ needs conda-forge only for an upgrade. */
    static Product of(String name, Options.Operation operation, Site site) {
        return name.equals("rabbitmq") && operation != Options.Operation.UPGRADE
                ? RabbitProduct.fromDebian(site)
                : of(name, site);
    }

    /** Versions the cluster can be upgraded to, oldest first. */
    static List<String> targets(String name) {
        return kind(name).targets();
    }

    /** The phases that support fault injection, in alphabetical order. */
    static List<String> phases(String name) {
        return kind(name).phases();
    }

    /** Whether the product runs on a single host. */
    static boolean alone(String name) {
        return name.equals("appcircle");
    }

    /** Whether the demo can reload the product's modules. */
    static boolean reloads(String name) {
        return name.equals("sample") || name.equals("ejabberd");
    }

    /** Whether the demo can patch the operating systems of the product's nodes. */
    static boolean patches(String name) {
        return reloads(name) || name.equals("rabbitmq");
    }

    private static Kind kind(String name) {
        return ALL.stream()
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no product " + name + " to demonstrate"));
    }
}
