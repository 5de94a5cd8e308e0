// Keeps the page up to date: fetches it again, replaces the sections that have changed, and marks it when its data is old.
const UPDATE_MILLIS = 400, HIDDEN_UPDATE_MILLIS = 2000, TIMEOUT_MILLIS = 4000;
const MAX_AGE_MILLIS = Number(document.body.dataset.maxAge);
const main = document.querySelector('main');
const byId = id => document.getElementById(id);

/** The markup of each section as the server sent it, before times were converted. */
const markup = new WeakMap([...main.children].map(section => [section, section.outerHTML]));
let title = document.title;
let entityTag;
/** When the data was current, by both clocks: one stops while the computer sleeps, the other can be set. */
let current = document.body.classList.contains('stale') ? clocks(MAX_AGE_MILLIS) : clocks(performance.now());
/** The same moment by the clock of the server, so that distances do not depend on the clock of this computer. */
let serverTime = Date.now();
let timer, isFetching;

function clocks(millisAgo) {
  return {steady: performance.now() - millisAgo, wall: Date.now() - millisAgo};
}

function age() {
  return Math.max(performance.now() - current.steady, Date.now() - current.wall);
}

function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

function length(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} days`;
}

const timeOfDay = new Intl.DateTimeFormat('en-GB', {timeStyle: 'medium'});
const dayAndTime = new Intl.DateTimeFormat('en-GB', {day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit'});
const fullTime = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeStyle: 'long'});

function format(time, now) {
  if (time.toDateString() === now.toDateString()) return timeOfDay.format(time);
  return (time.getFullYear() === now.getFullYear() ? dayAndTime : fullTime).format(time);
}

function showTimes() {
  const now = new Date(serverTime + age());
  for (const element of main.querySelectorAll('time')) {
    if (element.closest('details:not([open])')) continue;
    const time = new Date(element.dateTime);
    const distance = time > now ? `in ${length(time - now)}` : `${length(now - time)} ago`;
    element.title ||= element.textContent;
    setText(element, format(time, now) + (element.className === 'far' ? ` (${distance.replaceAll(' ', '\xa0')})` : ''));
  }
}

function show() {
  const isStale = age() >= MAX_AGE_MILLIS;
  document.body.classList.toggle('stale', isStale);
  document.title = isStale ? `? ${document.body.dataset.cluster}: out of date` : title;
  setText(byId('stale').querySelector('span'), `No data for ${length(age())}`);
  setText(byId('spoken'), isStale ? 'This page is out of date' : main.querySelector('h1').textContent);
  setText(byId('updated'), `As of ${fullTime.format(serverTime)} · `);
  showTimes();
}

/** Unchanged sections stay in place, and a changed one keeps its expanded part and the focus. */
function replaceSections(page) {
  const sections = [...page.querySelector('main').children];
  [...main.children].filter(old => !page.getElementById(old.id)).forEach(old => old.remove());
  sections.forEach((section, index) => {
    const old = byId(section.id);
    if (old && markup.get(old) === section.outerHTML) return;
    markup.set(section, section.outerHTML);
    const hadFocus = old?.contains(document.activeElement);
    section.querySelector('details')?.toggleAttribute('open', Boolean(old?.querySelector('details')?.open));
    old ? old.replaceWith(section) : main.insertBefore(section, main.children[index] ?? null);
    if (hadFocus) section.querySelector('summary')?.focus({preventScroll: true});
  });
  title = page.title;
}

async function update() {
  if (isFetching) return;
  isFetching = true;
  clearTimeout(timer);
  const sent = performance.now();
  try {
    const response = await fetch(location.origin + location.pathname, {
      cache: 'no-store', headers: entityTag ? {'If-None-Match': entityTag} : {}, signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    const statusAge = response.headers.get('Awa-Status-Age'); // missing on the error and login pages of proxies
    if (statusAge !== null) {
      if (response.status !== 304) {
        replaceSections(new DOMParser().parseFromString(await response.text(), 'text/html'));
        entityTag = response.headers.get('ETag');
      }
      current = clocks(Number(statusAge) + performance.now() - sent);
      serverTime = Date.parse(response.headers.get('Awa-Status-Time'));
    }
  } catch {
    // The node does not respond, so the data grows old.
  }
  isFetching = false;
  timer = setTimeout(update, document.hidden ? HIDDEN_UPDATE_MILLIS : UPDATE_MILLIS);
  show();
}

document.documentElement.classList.add('scripted');
document.addEventListener('visibilitychange', () => { show(); update(); });
main.addEventListener('toggle', showTimes, true);
setInterval(show, 500);
show();
update();
