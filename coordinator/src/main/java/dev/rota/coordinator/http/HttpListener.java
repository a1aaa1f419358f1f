package dev.rota.coordinator.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** An HTTP server with its own bounded threads and connections, so that no client can slow the rest of the coordinator. */
public final class HttpListener implements AutoCloseable {
    private static final int MAX_THREADS = 16;
    private static final int MAX_CONNECTIONS = 500;
    private static final long IDLE_MS = 30_000;
    private static final long STOP_MS = 1_000;

    private final Server server;
    private final ServerConnector connector;

    private HttpListener(Server server, ServerConnector connector) {
        this.server = server;
        this.connector = connector;
    }

    /**
     * Starts serving, over TLS if there is a context.
     *
     * @param name the configuration key, for errors and thread names
     * @throws IOException if the address cannot be listened on
     */
    public static HttpListener start(String name, InetSocketAddress address, Optional<SSLContext> tls, Handler handler)
            throws IOException {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 2);
        threads.setName("rota-" + name);
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setStopTimeout(STOP_MS);
        Server server = new Server(threads);
        ServerConnector connector = connector(server, tls);
        connector.setHost(address.getAddress().getHostAddress());
        connector.setPort(address.getPort());
        connector.setIdleTimeout(IDLE_MS);
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        server.setHandler(handler);
        server.setErrorHandler(HttpListener::error);
        HttpListener listener = new HttpListener(server, connector);
        try {
            server.start();
        } catch (Exception e) {
            listener.close();
            throw new IOException(
                    name + ": cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
                            + (e.getCause() == null ? e : e.getCause()).getMessage(),
                    e);
        }
        return listener;
    }

    private static ServerConnector connector(Server server, Optional<SSLContext> tls) {
        HttpConfiguration configuration = new HttpConfiguration();
        configuration.setSendServerVersion(false);
        HttpConnectionFactory http = new HttpConnectionFactory(configuration);
        if (tls.isEmpty()) {
            return new ServerConnector(server, 0, 1, http);
        }
        // The browser checks the host name, and its user may accept another one, as through an SSH tunnel.
        configuration.addCustomizer(new SecureRequestCustomizer(false));
        SslContextFactory.Server ssl = new SslContextFactory.Server();
        ssl.setSslContext(tls.get());
        ssl.setIncludeProtocols("TLSv1.3");
        return new ServerConnector(server, 0, 1, new SslConnectionFactory(ssl, http.getProtocol()), http);
    }

    /** Jetty's own error page would repeat the request and the exception. */
    private static boolean error(Request request, Response response, Callback callback) {
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
        Content.Sink.write(response, true, HttpStatus.getMessage(response.getStatus()) + "\n", callback);
        return true;
    }

    /** Uses another certificate for new connections. */
    public void reload(SSLContext tls) throws IOException {
        try {
            connector
                    .getConnectionFactory(SslConnectionFactory.class)
                    .getSslContextFactory()
                    .reload(ssl -> ssl.setSslContext(tls));
        } catch (Exception e) {
            throw new IOException("the new certificate cannot be used: " + e.getMessage(), e);
        }
    }

    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IOException("the HTTP server did not stop", e);
        }
    }
}
