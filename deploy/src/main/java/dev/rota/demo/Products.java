package dev.rota.demo;

import dev.rota.demo.appcircle.AppcircleProduct;
import dev.rota.demo.ejabberd.EjabberdProduct;
import dev.rota.demo.etcd.EtcdProduct;
import dev.rota.demo.mattermost.MattermostProduct;
import dev.rota.demo.nextcloud.NextcloudProduct;
import dev.rota.demo.rabbitmq.RabbitProduct;
import dev.rota.demo.seafile.SeafileProduct;
import java.util.List;

/** The products that can be demonstrated, by name. */
final class Products {
    /** The product with the fewest prerequisites comes first. */
    static final List<String> NAMES =
            List.of("sample", "ejabberd", "seafile", "mattermost", "appcircle", "nextcloud", "rabbitmq", "etcd");

    private Products() {}

    static Product of(String name, Site site) {
        return switch (name) {
            case "appcircle" -> new AppcircleProduct(site);
            case "ejabberd" -> new EjabberdProduct(site);
            case "etcd" -> new EtcdProduct(site);
            case "rabbitmq" -> RabbitProduct.fromTarballs(site);
            case "nextcloud" -> new NextcloudProduct(site);
            case "mattermost" -> new MattermostProduct(site);
            case "sample" -> new SampleProduct(site);
            case "seafile" -> new SeafileProduct(site);
            default -> throw none(name);
        };
    }

    /** The product for an operation. RabbitMQ needs conda-forge only for an upgrade. */
    static Product of(String name, Options.Operation operation, Site site) {
        return name.equals("rabbitmq") && operation != Options.Operation.UPGRADE
                ? RabbitProduct.fromDebian(site)
                : of(name, site);
    }

    /** Versions the cluster can be upgraded to, oldest first. */
    static List<String> targets(String name) {
        return switch (name) {
            case "appcircle" -> AppcircleProduct.targets();
            case "ejabberd" -> EjabberdProduct.targets();
            case "etcd" -> EtcdProduct.targets();
            case "rabbitmq" -> RabbitProduct.targets();
            case "nextcloud" -> NextcloudProduct.targets();
            case "mattermost" -> MattermostProduct.targets();
            case "sample" -> SampleProduct.targets();
            case "seafile" -> SeafileProduct.targets();
            default -> throw none(name);
        };
    }

    /** The phases that support fault injection, in alphabetical order. */
    static List<String> phases(String name) {
        return switch (name) {
            case "appcircle" -> AppcircleProduct.phases();
            case "ejabberd" -> EjabberdProduct.phases();
            case "etcd" -> EtcdProduct.phases();
            case "rabbitmq" -> RabbitProduct.phases();
            case "nextcloud" -> NextcloudProduct.phases();
            case "mattermost" -> MattermostProduct.phases();
            case "sample" -> SampleProduct.phases();
            case "seafile" -> SeafileProduct.phases();
            default -> throw none(name);
        };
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

    private static IllegalArgumentException none(String name) {
        return new IllegalArgumentException("there is no product " + name + " to demonstrate");
    }
}
