package dev.rota.browser;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import org.awaitility.core.ConditionTimeoutException;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** One tab of a running browser. Elements are named by CSS selectors and found anew for each use, since live pages replace them. */
public final class Browser implements AutoCloseable {
    public static final int DESKTOP = 1280;
    public static final int PHONE = 375;

    private static final int HEIGHT = 900;
    private static final int MAX_TAB_STOPS = 50;
    private static final Duration WITHIN = Duration.ofSeconds(90);

    private final ChromeDriver driver;
    private final Thread atExit;

    Browser(ChromeDriver driver) {
        this.driver = driver;
        this.atExit = new Thread(driver::quit, "quit-browser");
        Runtime.getRuntime().addShutdownHook(atExit);
        resize(DESKTOP, HEIGHT);
    }

    /** Returns when the page has loaded. */
    public void open(String url) {
        driver.get(url);
    }

    /** Opens a link of {@code rota console}, and presses its button. */
    public void signIn(String link) {
        open(link);
        follow("#sign-in");
    }

    public String url() {
        return Objects.requireNonNull(driver.getCurrentUrl());
    }

    /** The value of a cookie of the current page. */
    public String cookie(String name) {
        return Objects.requireNonNull(driver.manage().getCookieNamed(name), name)
                .getValue();
    }

    /** Runs a function body in the page and returns its result, after awaiting it if it is a promise. */
    public Object script(String body, Object... arguments) {
        return Objects.requireNonNullElse(driver.executeScript(body, arguments), "");
    }

    /** The text of each matching element that is displayed. */
    public List<String> texts(String selector) {
        return ((List<?>) script(
                        "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility())"
                                + ".map(e => e.innerText ?? e.textContent)",
                        selector))
                .stream().map(String::valueOf).toList();
    }

    /** The texts of the displayed matches, one to a line. */
    public String text(String selector) {
        return String.join("\n", texts(selector));
    }

    /** How many elements match, displayed or not. */
    public long count(String selector) {
        return (Long) script("return document.querySelectorAll(arguments[0]).length", selector);
    }

    /** Waits until a displayed match contains the text. */
    public void awaitText(String selector, String expected) {
        until(selector + " shows '" + expected + "'", () -> text(selector).contains(expected));
    }

    /** Waits for a condition, and fails with what the page shows. */
    public void until(String what, Callable<Boolean> condition) {
        try {
            await(what)
                    .atMost(WITHIN)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsMatching(
                            e -> e instanceof StaleElementReferenceException || e instanceof NoSuchElementException)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("timed out until " + what + "; " + url() + " shows:\n" + text("body"), e);
        }
    }

    /** Clicks an element, once it is there. */
    public void click(String selector) {
        until(selector + " can be clicked", () -> {
            driver.findElement(By.cssSelector(selector)).click();
            return true;
        });
    }

    /** Clicks a link or button, and waits for the page that it leads to. */
    public void follow(String selector) {
        Object before = document();
        click(selector);
        awaitOtherThan(before);
    }

    /** Types into a field, or chooses the option of a list that starts with the text. */
    public void type(String selector, String text) {
        // The console may have restored a draft.
        script(
                "const e = document.querySelector(arguments[0]); if (e.matches('input, textarea')) e.value = ''",
                selector);
        driver.findElement(By.cssSelector(selector)).sendKeys(text);
    }

    /** Types into whatever has the focus. */
    public void keys(String text) {
        new Actions(driver).sendKeys(text).perform();
    }

    /** Presses Tab until the element has the focus. */
    public void tabTo(String selector) {
        for (int i = 0; count(selector + ":focus") == 0; i++) {
            if (i == MAX_TAB_STOPS) {
                throw new AssertionError(selector + " cannot be reached with Tab on " + url());
            }
            new Actions(driver).sendKeys(Keys.TAB).perform();
        }
    }

    /** Presses Enter, and waits for the page that it leads to. */
    public void enter() {
        Object before = document();
        new Actions(driver).sendKeys(Keys.ENTER).perform();
        awaitOtherThan(before);
    }

    /** A value that changes whenever a page is loaded. */
    public Object document() {
        return script("return performance.timeOrigin");
    }

    private void awaitOtherThan(Object before) {
        until(
                "another page has loaded",
                () -> !document().equals(before)
                        && script("return document.readyState").equals("complete"));
    }

    /** By how many pixels the page is wider than a window of that width. */
    public long overflow(int width) {
        resize(width, HEIGHT);
        long needed = (Long) script("return document.documentElement.scrollWidth");
        resize(DESKTOP, HEIGHT);
        return needed - width;
    }

    /** The script errors and policy violations since the last call. A failed request is neither. */
    public List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    /** Saves a PNG of the page, from its top to the end of an element and at most {@code maxHeight} pixels high. */
    public void screenshot(Path file, int width, String last, int maxHeight) throws IOException {
        resize(width, HEIGHT);
        long bottom = (Long) script(
                "scrollTo(0, 0); return Math.ceil(document.querySelector(arguments[0]).getBoundingClientRect().bottom)",
                last);
        resize(width, Math.min(maxHeight, bottom + 12));
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
        resize(DESKTOP, HEIGHT);
    }

    private void resize(int width, long height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(atExit);
        driver.quit();
    }
}
