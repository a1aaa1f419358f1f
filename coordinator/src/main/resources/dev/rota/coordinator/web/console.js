// Keeps a page current by fetching it again, marks it when that fails, and follows the leader. Without it, pages work but do not change.
"use strict";

const TIMEOUT_MS = 5000;
const HEARTBEAT_MS = 5000;
const RETRY_MS = 1000;
const PRESS_MS = 400;
// A page that is expensive to render is requested less often.
const REST_FACTOR = 5;

const refreshMs = Number(document.body.dataset.refresh);
const unavailable = document.body.dataset.unavailable === "true";
const rendered = new Map([...document.querySelectorAll("[data-live]")].map((region) => [region.id, region.innerHTML]));
// A page whose address leaves a choice open, such as the calendar's zone, names the address that repeats its choice.
const source = document.querySelector("[data-source]")?.dataset.source ?? location.href;
let timer = 0;
let due = Date.now();
let fetching = false;
let leaving = false;
let pressedAt = 0;
let sessionKey = "";

function markStale(stale) {
  const since = document.getElementById("stale-since");
  if (since) since.textContent = document.getElementById("updated").dataset.time;
  document.getElementById("stale").hidden = !stale;
  document.body.classList.toggle("stale", stale);
  for (const form of document.querySelectorAll("main form")) form.inert = stale;
}

function replace(region, fresh) {
  const focused = region.contains(document.activeElement) ? document.activeElement : null;
  const focusable = () => [...region.querySelectorAll("a, button, summary, input, select, textarea")];
  const position = focusable().indexOf(focused);
  const open = new Map([...region.querySelectorAll("details[id]")].map((details) => [details.id, details.open]));
  rendered.set(region.id, fresh.innerHTML);
  Object.assign(region.dataset, fresh.dataset);
  region.replaceChildren(...fresh.childNodes);
  for (const details of region.querySelectorAll("details[id]")) details.open = open.get(details.id) ?? details.open;
  if ("tail" in region.dataset) region.scrollTop = region.scrollHeight;
  restoreDrafts(region);
  // Buttons have ids, so the focus never moves to a different action.
  const same = focused?.id ? document.getElementById(focused.id) : focusable()[position];
  if (same && same.textContent === focused.textContent) same.focus({ preventScroll: true });
}

// A log stands still while someone reads or selects its earlier lines.
function beingRead(region) {
  const selected = !getSelection().isCollapsed && region.contains(getSelection().anchorNode);
  return "tail" in region.dataset && (selected || region.scrollTop + region.clientHeight < region.scrollHeight - 8);
}

function showEnds() {
  for (const log of document.querySelectorAll("[data-tail]:not(.paused)")) log.scrollTop = log.scrollHeight;
}

function update(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  document.title = page.title;
  for (const fresh of page.querySelectorAll("[data-live]")) {
    const region = document.getElementById(fresh.id);
    if (region && rendered.get(fresh.id) !== fresh.innerHTML) {
      const paused = beingRead(region);
      region.classList.toggle("paused", paused);
      if (!paused) replace(region, fresh);
    }
  }
}

function request(url) {
  return fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
}

// Another coordinator continues the session with this key. It stays out of the document, so that a saved page holds no credential.
async function fetchSessionKey() {
  if (sessionKey || !document.querySelector("form[data-console]")) return;
  sessionKey = (await request("/session").catch(() => null))?.headers.get("Rota-Session-Key") ?? sessionKey;
}

// Fails for a console whose certificate the browser does not trust; its button remains.
async function followLeader() {
  const leads = async (form) => ((await request(form.dataset.console + "/leader")).ok ? form : Promise.reject());
  const form = await Promise.any([...document.querySelectorAll("form[data-console]")].map(leads)).catch(() => null);
  if (form && !leaving) {
    leaving = true;
    form.submit();
  }
}

async function poll() {
  if (fetching || leaving || document.hidden) return;
  fetching = true;
  const started = Date.now();
  // The tab was hidden, or the device slept.
  if (started > due + TIMEOUT_MS) markStale(true);
  let pause = RETRY_MS;
  try {
    await fetchSessionKey();
    const response = await request(refreshMs > 0 ? source : "/session");
    if (response.status === 401 || response.status === 404 || (response.ok && unavailable)) {
      location.replace(document.querySelector("#refusal") && !unavailable ? "/" : location.pathname + location.search);
      return;
    }
    if (!response.ok) throw new Error(response.statusText);
    const html = await response.text();
    // Replacing a link between press and release would swallow the click.
    if (Date.now() - pressedAt < PRESS_MS) await new Promise((resume) => setTimeout(resume, PRESS_MS));
    if (refreshMs > 0) update(html);
    markStale(false);
    pause = Math.max(refreshMs || HEARTBEAT_MS, Math.min(HEARTBEAT_MS, (Date.now() - started) * REST_FACTOR));
  } catch {
    markStale(true);
    await followLeader();
  } finally {
    fetching = false;
  }
  schedule(pause);
}

function schedule(pause) {
  clearTimeout(timer);
  due = Date.now() + pause;
  timer = setTimeout(poll, pause);
}

// What is typed into a form stays in this tab until the coordinator has accepted it. Consent to a loss is never repeated.
function draftFields(form) {
  return [...form.querySelectorAll("input[name]:not([type=hidden], [name=accept-loss]), select, textarea")];
}

function draftKey(form) {
  const subject = [...form.querySelectorAll("[type=hidden]:not([name=csrf], [name=seen])")].map((field) => field.value);
  return JSON.stringify([document.getElementById("user").textContent, form.getAttribute("action"), ...subject]);
}

const contentOf = (field) => (["checkbox", "radio"].includes(field.type) ? "checked" : "value");
const fieldId = (field) => (field.type === "radio" ? `${field.name}=${field.value}` : field.name);

function saveDraft(form) {
  if (form?.method !== "post" || draftFields(form).length === 0) return;
  const draft = Object.fromEntries(draftFields(form).map((field) => [fieldId(field), field[contentOf(field)]]));
  sessionStorage.setItem(draftKey(form), JSON.stringify(draft));
}

function restoreDrafts(root) {
  for (const form of root.querySelectorAll("form[method=post]")) {
    const draft = JSON.parse(sessionStorage.getItem(draftKey(form))) ?? {};
    for (const field of draftFields(form)) {
      const content = draft[fieldId(field)];
      if (content === undefined || content === field[contentOf(field)]) continue;
      field[contentOf(field)] = content;
      field.closest("details")?.setAttribute("open", "");
    }
  }
}

const session = () => document.querySelector("[name=csrf]").value;

function noteSubmission(form) {
  // A browser extension can change a field without an event.
  saveDraft(form);
  const ownText = (label) => [...label.childNodes].filter((node) => node instanceof Text).map((node) => node.data).join("").trim();
  const labels = [...form.querySelectorAll("label > [name]")].map((field) => [field.name, ownText(field.parentElement)]);
  sessionStorage.setItem("submitted", JSON.stringify({ key: draftKey(form), session: session(), labels }));
  if (form.matches(".user")) sessionStorage.clear();
}

// An accepted form is answered with a redirect. A refusal is worded for the command line, so its flags get the names of their fields.
function settleSubmission() {
  const submitted = JSON.parse(sessionStorage.getItem("submitted"));
  sessionStorage.removeItem("submitted");
  if (submitted?.session !== session()) return;
  if (performance.getEntriesByType("navigation")[0].redirectCount > 0) sessionStorage.removeItem(submitted.key);
  const refusal = document.querySelector("#refusal .lines");
  const flags = new Set(refusal?.textContent.match(/(?<=--)[a-z-]+/g));
  for (const [name, label] of submitted.labels.filter(([name]) => flags.delete(name))) {
    refusal.append(`\nIn the form, --${name} is the field “${label}”.`);
  }
}

function showCommand(form) {
  const quote = (word) => (/^[\w.,:=/+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
  const words = [...form.querySelectorAll("[data-option]")].flatMap((field) => {
    if (field.dataset.option === "positional") return [field.value ? quote(field.value) : field.name.toUpperCase()];
    if (field.type === "radio") return field.checked ? ["--" + field.value] : [];
    if (field.type === "checkbox" && !field.checked) return [];
    if (field.type === "checkbox" && !field.hasAttribute("value")) return ["--" + field.name];
    return field.value ? ["--" + field.name, quote(field.value)] : [];
  });
  if (words.length > 0) form.querySelector(".command").textContent = [form.dataset.command, ...words].join(" ");
  return words.length > 0;
}

settleSubmission();
restoreDrafts(document);
for (const type of ["input", "change"]) document.addEventListener(type, (event) => saveDraft(event.target.form));
for (const form of document.querySelectorAll("form[data-command]")) {
  const command = form.querySelector(".command");
  const initial = command.textContent;
  const show = () => showCommand(form) || (command.textContent = initial);
  form.addEventListener("input", show);
  form.addEventListener("change", show);
  addEventListener("pageshow", show);
}
document.querySelector("[data-back]")?.addEventListener("click", () => history.back());
document.addEventListener("submit", (event) => {
  const form = event.target;
  // A second click would repeat the request.
  if (form.classList.contains("busy")) {
    event.preventDefault();
  } else if (form.method === "post" && !form.dataset.console) {
    form.classList.add("busy");
    noteSubmission(form);
  }
});
addEventListener("pageshow", (event) => event.persisted && location.reload());
addEventListener("pointerdown", () => (pressedAt = Date.now()));
addEventListener("resize", showEnds);
for (const form of document.querySelectorAll("form[data-console]")) {
  form.addEventListener("formdata", (event) => event.formData.set("key", sessionKey));
}
document.addEventListener("visibilitychange", poll);
schedule(unavailable ? 0 : refreshMs || HEARTBEAT_MS);
showEnds();
fetchSessionKey();
