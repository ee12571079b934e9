// Signing in. It covers the page and leaves it as it is, so an ended session costs nothing that was being written.
import {form} from './dialogs.js';
import {brand, checkbox, field, h, logo} from './dom.js';
import {Refusal, request, session} from './jmap.js';
import {knows, t} from './words.js';

/** The server explains in English, so the usual refusals get words of our own. */
const post = (path, body, wrong) => request(`/mail/api/${path}`, {body, anonymous: true}).catch(failure => {
  throw failure.problem.status === 403 ? new Refusal({detail: wrong}) : failure;
});

/** With mail on the screen it takes another tab, and this one asks for the result when it is looked at again. */
function provider(remembered, signedIn) {
  const place = h('div.provider');
  const link = h('a.button', {
    href: '/mail/api/openid',
    target: session.username && '_blank',
    onclick() {
      link.search = remembered() ? 'remember=1' : '';
      addEventListener('focus',
        () => link.isConnected && request('/mail/api/me').then(me => me.signedIn && signedIn()));
    },
  }, t('signIn.provider'));
  request('/mail/api/me').then(me => me.openId && place.append(h('p', t('signIn.or')), link));
  return place;
}

/** Resolves once there is a session. */
export function signIn() {
  const card = h('div.card');
  const cover = h('dialog.sign-in', {
    'aria-label': t('signIn'),
    oncancel: event => event.preventDefault(),
    onclose: () => cover.isConnected && cover.showModal(),
  }, h('div.brand', logo(), brand.name), card);
  const {promise, resolve} = Promise.withResolvers();

  function askPassword(problem) {
    const remember = checkbox(t('signIn.remember'), {name: 'remember'});
    const remembered = () => remember.control.checked;
    card.replaceChildren(h('h1', t('signIn')), form(async ({address, password}) => {
      const body = {address: address.trim(), password, remember: remembered()};
      const {needsCode} = await post('sign-in', body, t('signIn.wrong'));
      if (needsCode) askCode(remembered());
      else resolve();
    },
    session.username && h('p.muted', t('signIn.again')),
    field(t('signIn.address'), h('input', {
      name: 'address', value: session.username, required: true, autocomplete: 'username', inputmode: 'email',
      autocapitalize: 'off', spellcheck: 'false',
    })),
    field(t('password'),
      h('input', {name: 'password', type: 'password', required: true, autocomplete: 'current-password'})),
    remember,
    h('button.primary', t('signIn'))), provider(remembered, resolve));
    card.querySelector('.problem').textContent = problem;
    card.querySelector(session.username ? '[name=password]' : 'input').focus();
  }

  function askCode(remember) {
    card.replaceChildren(h('h1', t('signIn.second')), form(
      ({code}) => post('sign-in/code', {code, remember}, t('signIn.wrongCode')).then(resolve, failure => {
        if (failure.problem?.status !== 401) throw failure;
        askPassword(t('signIn.late'));
      }),
      h('p.muted', t('signIn.codeHint')),
      field(t('signIn.code'),
        h('input.code', {name: 'code', required: true, autocomplete: 'one-time-code', autocapitalize: 'off'})),
      h('button.primary', t('signIn'))));
    card.querySelector('input').focus();
  }

  const outcome = `openid.${new URLSearchParams(location.search).get('openid')}`;
  history.replaceState(null, '', location.pathname + location.hash);
  document.body.append(cover);
  cover.showModal();
  askPassword(knows(outcome) ? t(outcome) : '');
  return promise.then(() => cover.remove());
}
