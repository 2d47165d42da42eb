/** The sign-in page of all three apps: phone number with an SMS code or a password. In demo mode it also lists one-tap demo users. */
import { lazy, Suspense, useState, type ReactNode } from 'react'
import { listDemoPeople, requestCode, signIn } from '#contract/portal/identity'
import { Logo } from './branding.tsx'
import { Problem } from './client.ts'
import { parsePhoneNumber } from './digits.ts'
import { deviceId, isKiosk, loadLocal } from './device.ts'
import { SiteFooter, SiteNotice } from './siteInfo.tsx'
import { InlineField, InlineForm } from './form/InlineForm.tsx'
import { addTranslations, useT } from './i18n.ts'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { CredentialField } from './portal/identity/CredentialField.tsx'
import en from './portal/identity/i18n/signIn.en.json'
import zh from './portal/identity/i18n/signIn.zh.json'
import { setLargeText, useLargeText } from './appearance.ts'
import { useAction, useOperation } from './query.ts'
import { lazyExtra } from './lazyPage.ts'
import './sign-in.css'

addTranslations({ signIn: zh }, { signIn: en })

const Activate = lazy(async () => ({ default: (await import('./Activate.tsx')).Activate }))
const ExternalSignIn = lazyExtra(async () => (await import('./administration/integrations/ExternalSignIn.tsx')).ExternalSignIn)
const PhoneKeySignIn = lazy(async () => ({ default: (await import('./portal/identity/phoneKey/PhoneKeySignIn.tsx')).PhoneKeySignIn }))
const DemoSignIn = lazyExtra(async () => (await import('./demo/DemoSignIn.tsx')).DemoSignIn)

interface SignInProps {
  face: 'mobile' | 'console' | 'screen'
  /** True if the previous session ended without a sign-out on this device. */
  ended?: boolean
  /** Shown above the form. */
  notice?: ReactNode
  onSignedIn: () => void
}

/** Returns a readable device name, such as `Android · WeChat` or `iPhone · Safari`. */
export function deviceName(): string {
  const userAgent = navigator.userAgent
  const first = (names: readonly (readonly [RegExp, string])[]) => names.find(([pattern]) => pattern.test(userAgent))?.[1]
  const system = first([
    [/iPhone/, 'iPhone'],
    [/iPad/, 'iPad'],
    [/HarmonyOS/, 'HarmonyOS'],
    [/Android/, 'Android'],
    [/Windows/, 'Windows'],
    [/Mac OS/, 'Mac'],
    [/Linux/, 'Linux'],
  ])
  const browser = first([
    [/MicroMessenger/, 'WeChat'],
    [/Edg\//, 'Edge'],
    [/Firefox\//, 'Firefox'],
    [/Chrome\//, 'Chrome'],
    [/Safari\//, 'Safari'],
  ])
  return [system, browser].filter((part) => part !== undefined).join(' · ')
}

export function SignIn({ face, ended = false, notice, onSignedIn }: SignInProps) {
  const t = useT()
  const largeText = useLargeText()
  const [phone, setPhone] = useState('')
  const [secret, setSecret] = useState('')
  const siteInfo = useOperation(listDemoPeople, {}).data
  const isIntranet = siteInfo?.zone === 'intranet'
  const [chosen, setMethod] = useState<'code' | 'password'>('code')
  // The intranet sends no SMS codes. Its demo users still sign in with one tap.
  const hasCodes = !isIntranet && siteInfo?.withoutSms !== true
  const method = hasCodes ? chosen : 'password'
  // The QR code on a slip leads to `/?activate`.
  const [isActivating, setActivating] = useState(() => new URLSearchParams(location.search).has('activate'))
  const [usesPhoneKey, setUsesPhoneKey] = useState(() => loadLocal('phoneKey') !== null)
  /** The last four characters of the ID number, needed when several members share a phone number. */
  const [idEnd, setIdEnd] = useState('')
  /** Only first-time users enter a name. */
  const [name, setName] = useState('')
  const codeRequest = useAction(requestCode)
  const signInAction = useAction(signIn)
  const [sent, setSent] = useState<string>()

  async function submitCredentials(number: string, value: string, by: 'code' | 'password') {
    const credentials =
      by === 'code' ? { code: value, ...(idEnd === '' ? {} : { idEnd }), ...(name === '' ? {} : { name }) } : { password: value }
    await signInAction.run({ body: { phone: number, ...credentials, deviceId: deviceId(), deviceName: deviceName() } })
    onSignedIn()
  }

  /** Requests an SMS code. In demo mode the code is displayed and filled in. */
  async function sendCode(number: string): Promise<string> {
    signInAction.reset()
    const { demoCode } = await codeRequest.run({ body: { phone: number } })
    setSent(demoCode === undefined ? t('shared.signIn.sent') : t('shared.signIn.demoCode', { code: demoCode }))
    setSecret(demoCode ?? '')
    return demoCode ?? ''
  }

  async function signInAsDemoUser(number: string) {
    setPhone(number)
    setMethod('code')
    await submitCredentials(number, await sendCode(number), 'code')
  }

  function submit() {
    void (sent === undefined && method === 'code' ? sendCode(phone) : submitCredentials(phone, secret, method)).catch((error: unknown) => {
      // A wrong ID suffix uses up the code, so the user must request a new one.
      if (idEnd !== '' && error instanceof Problem && error.code === 'SIGN_IN_REFUSED') setSent(undefined)
    })
  }

  const problem = signInAction.problem ?? codeRequest.problem
  const busy = signInAction.busy || codeRequest.busy
  const isCodeSent = sent !== undefined && method === 'code'
  const otherWays = (
    <>
      {siteInfo?.zone === 'extranet' && !isKiosk && (
        <Suspense>
          <ExternalSignIn isDemo={siteInfo.items.length > 0} />
        </Suspense>
      )}
      <div className="sign-in-other">
        {hasCodes && (
          <button
            type="button"
            className="text"
            onClick={() => {
              setMethod(method === 'code' ? 'password' : 'code')
              setSecret('')
              setSent(undefined)
              signInAction.reset()
            }}
          >
            {t(method === 'code' ? 'shared.signIn.byPassword' : 'shared.signIn.byCode')}
          </button>
        )}
        {!isIntranet && (
          <button type="button" className="text" onClick={() => setActivating(true)}>
            {t('signIn.byActivation')}
          </button>
        )}
        <LanguageSwitch className="text" />
        {face === 'mobile' && (
          <button type="button" className="text" aria-pressed={largeText} onClick={() => setLargeText(!largeText)}>
            {t(largeText ? 'shared.signIn.usualText' : 'shared.signIn.largeText')}
          </button>
        )}
      </div>
      {face === 'mobile' && (
        <a href="/snap" className="button outline wide">
          {t('shared.signIn.snap')}
        </a>
      )}
      {face === 'mobile' && (
        <p className="sign-in-links">
          <a href="/items">{t('shared.signIn.items')}</a>
          <a href="/agencies">{t('shared.signIn.whoToAsk')}</a>
          <a href="/follow">{t('shared.signIn.follow')}</a>
        </p>
      )}
    </>
  )
  return (
    <main className={`sign-in sign-in-${face}`}>
      <section>
        <header className="sign-in-head">
          <Logo size={52} />
          <p className="sign-in-name">
            <b>{t('shared.name')}</b> {t('shared.nameEnglish')}
            <small>{t('shared.promise')}</small>
          </p>
        </header>
        <SiteNotice />
        <p className="quiet">{t(isIntranet ? 'shared.signIn.inside' : 'shared.signIn.holds')}</p>
        {notice}
        {isActivating ? (
          <Suspense>
            <Activate initialPhone={phone} deviceName={deviceName()} onSignedIn={onSignedIn} onBack={() => setActivating(false)} />
          </Suspense>
        ) : usesPhoneKey ? (
          <Suspense>
            <PhoneKeySignIn
              deviceName={deviceName()}
              onSignedIn={onSignedIn}
              onActivate={() => setActivating(true)}
              onBack={() => setUsesPhoneKey(false)}
            />
          </Suspense>
        ) : (
          <>
            <h1>{t('shared.signIn.title')}</h1>
            {ended && <p role="status">{t('shared.signIn.ended')}</p>}
            <InlineForm
              noValidate
              submitLabel={t(sent === undefined && method === 'code' ? 'shared.signIn.ask' : 'shared.signIn.enter')}
              action={{ busy, problem }}
              onSend={submit}
              renderError={(message) => (
                <>
                  {message}
                  {/* Shown for every rejection, so that it does not reveal which numbers are registered. */}
                  {problem?.code === 'SIGN_IN_REFUSED' && !isIntranet && <p className="sign-in-sent">{t('shared.signIn.notOpen')}</p>}
                  {problem?.code === 'SIGN_IN_REFUSED' && siteInfo?.phoneKeys && <p className="sign-in-sent">{t('signIn.lostKey')}</p>}
                </>
              )}
              footer={otherWays}
            >
              <InlineField
                label={t('shared.signIn.phone')}
                name="phone"
                type="tel"
                inputMode="numeric"
                autoComplete="tel"
                value={phone}
                onChange={(typed) => {
                  setPhone(parsePhoneNumber(typed))
                  setIdEnd('')
                  setSent(undefined)
                }}
              />
              {(sent !== undefined || method === 'password') && <CredentialField method={method} value={secret} onChange={setSecret} />}
              {isCodeSent && (idEnd !== '' || problem?.code === 'WHICH_MEMBER') && (
                <InlineField
                  label={t('shared.signIn.idEnd')}
                  name="idEnd"
                  maxLength={4}
                  value={idEnd}
                  onChange={(typed) => setIdEnd(typed.trim())}
                />
              )}
              {isCodeSent && (name !== '' || problem?.code === 'NEW_HERE') && (
                <InlineField
                  label={t('shared.signIn.name')}
                  name="name"
                  autoComplete="name"
                  maxLength={60}
                  value={name}
                  onChange={setName}
                />
              )}
              {method === 'password' && (
                <p className="sign-in-sent">
                  {t(hasCodes ? 'shared.signIn.forgotten' : isIntranet ? 'shared.signIn.handedOut' : 'signIn.withoutSms')}
                </p>
              )}
              {isCodeSent && (
                <p className="sign-in-sent" role="status">
                  {sent}
                </p>
              )}
            </InlineForm>
          </>
        )}
        {!isIntranet && (
          <p className="sign-in-links">
            <a href="/terms">{t('signIn.terms')}</a>
            <a href="/privacy">{t('signIn.privacy')}</a>
            <a href="/help/">{t('signIn.help')}</a>
          </p>
        )}
        <SiteFooter />
      </section>
      {siteInfo !== undefined && siteInfo.items.length > 0 && (
        <Suspense>
          <DemoSignIn people={siteInfo.items} app={face} busy={busy} onChoose={(number) => void signInAsDemoUser(number).catch(() => {})} />
        </Suspense>
      )}
    </main>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ signIn: typeof zh }> {}
}
