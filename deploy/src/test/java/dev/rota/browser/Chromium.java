package dev.rota.browser;

import com.sun.security.auth.module.UnixSystem;
import dev.rota.demo.Unavailable;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** The installed browser and its driver. With both paths given, Selenium downloads nothing. */
public record Chromium(Path browser, Path driver) {
    /** Selenium warns at every start unless it has typed DevTools bindings, which are not used. */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    /** Takes the programs from {@code ROTA_CHROMIUM} and {@code ROTA_CHROMEDRIVER}, or else from the PATH. */
    public static Chromium find() throws Unavailable {
        return new Chromium(program("chromium", "ROTA_CHROMIUM"), program("chromedriver", "ROTA_CHROMEDRIVER"));
    }

    private static Path program(String name, String variable) throws Unavailable {
        Optional<Path> configured = Optional.ofNullable(System.getenv(variable)).map(Path::of);
        if (configured.isPresent()) {
            return configured
                    .filter(Files::isExecutable)
                    .orElseThrow(() -> new Unavailable(variable + ": " + configured.get() + " is not executable"));
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new Unavailable(name + " is not on the PATH; install Debian's chromium and"
                        + " chromium-driver, or set " + variable));
    }

    /** Starts a browser with an empty profile in {@code profile}. It accepts any certificate and resolves only loopback addresses. */
    public Browser start(Path profile) {
        SELENIUM.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions()
                .setBinary(browser.toFile())
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.*",
                        "--hide-scrollbars",
                        "--user-data-dir=" + profile);
        if (new UnixSystem().getUid() == 0) {
            options.addArguments("--no-sandbox");
        }
        options.setAcceptInsecureCerts(true);
        options.setCapability(ChromeOptions.LOGGING_PREFS, Map.of("browser", "ALL"));
        return new Browser(new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driver.toFile())
                        .usingAnyFreePort()
                        .build(),
                options));
    }
}
