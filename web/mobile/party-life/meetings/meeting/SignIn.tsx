/** Meeting sign-in page. On site, the member scans or types the rotating code. Online, they tap a button. */
import { useEffect, useRef, useState, type FormEvent } from 'react'
import { useSearch } from 'wouter'
import { signInToGathering } from '#contract/party-life/attendance'
import type { ReturnsOf } from '#contract/operation'
import { isAhead } from '#rules'
import { showTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/Wrong.tsx'
import { attendingPost, type Gathering, type GatheringPath, isPresent, may, pathOf } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'

type SignedIn = ReturnsOf<typeof signInToGathering>

/** Extracts the token from a pasted URL, or from digits typed with spaces. */
const tokenIn = (text: string) => /[?&]token=([^&\s]+)/.exec(text)?.[1] ?? text.replaceAll(/\s/g, '')

export function SignIn(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.signIn.title')}>
      {(gathering) => <SigningIn gathering={gathering} />}
    </WithGathering>
  )
}

function SigningIn({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const search = useSearch()
  const scanned = new URLSearchParams(search).get('token')
  const { run, busy, problem } = useAction(signInToGathering)
  const [done, setDone] = useState<SignedIn>()
  const [typed, setTyped] = useState('')
  const tried = useRef(false)
  const attends = may(post, 'attend:gathering')
  const memberId = me.member?.memberId
  const { organisationId, id: gatheringId } = gathering

  function signIn(how: 'CODE' | 'ONLINE', token?: string) {
    if (memberId === undefined) return
    const body = { how, deviceAt: new Date().toISOString(), ...(token === undefined ? {} : { token }) }
    run({ params: { organisationId, gatheringId, memberId }, body }).then(setDone, () => {})
  }

  // Sign in automatically if the URL came from a scanned code.
  useEffect(() => {
    if (scanned === null || tried.current || !attends) return
    tried.current = true
    signIn('CODE', scanned)
  })

  function submit(event: FormEvent) {
    event.preventDefault()
    signIn('CODE', tokenIn(typed))
  }

  const back = pathOf(gathering)
  const my = gathering.roster.find((row) => row.memberId === memberId)
  const known = done ?? (my !== undefined && isPresent(my.state) ? { state: my.state, confirmedAt: my.confirmedAt } : undefined)
  const own = attendingPost(me.posts, organisationId)
  if (known !== undefined) return <Done back={back} title={gathering.title} state={known.state} at={known.confirmedAt} />
  return (
    <Page title={t('mobile.signIn.title')} back={back}>
      <p className="lead">{gathering.title}</p>
      {gathering.state !== 'IN_PROGRESS' ? (
        <p className="nothing">{t(isAhead(gathering.state) ? 'mobile.signIn.notYet' : 'mobile.signIn.over')}</p>
      ) : !attends ? (
        <section className="card">
          <p>{t(own === undefined ? 'mobile.signIn.noMember' : 'mobile.post.memberOnly')}</p>
          {own !== undefined && (
            <button type="button" className="button wide" onClick={() => choosePost(own.id)}>
              {t('mobile.post.asMember')}
            </button>
          )}
        </section>
      ) : (
        <>
          {gathering.mode !== 'ONSITE' && (
            <section className="card">
              <h2>{t('mobile.signIn.online')}</h2>
              <p className="quiet">{t('mobile.signIn.onlineHint')}</p>
              <button type="button" className="button wide" disabled={busy} onClick={() => signIn('ONLINE')}>
                {t('mobile.signIn.onlineDo')}
              </button>
            </section>
          )}
          <form className="card" onSubmit={submit} noValidate>
            <h2>{t('mobile.signIn.onsite')}</h2>
            <p className="quiet">{t('mobile.signIn.onsiteHint')}</p>
            <Field label={t('mobile.signIn.code')}>
              {(attributes) => (
                <input
                  {...attributes}
                  inputMode="numeric"
                  autoComplete="one-time-code"
                  placeholder="123 456"
                  maxLength={400}
                  value={typed}
                  onChange={(event) => setTyped(event.target.value)}
                />
              )}
            </Field>
            <button
              type="submit"
              className={gathering.mode === 'ONSITE' ? 'button wide' : 'button outline wide'}
              disabled={busy || typed.trim() === ''}
            >
              {t('mobile.act.signIn')}
            </button>
          </form>
        </>
      )}
      <ErrorMessage problem={problem} />
      <p className="note">{t('mobile.signIn.stored')}</p>
    </Page>
  )
}

/** Confirms the sign-in and explains which data is stored: name, time and method, but never a location. */
function Done({ back, title, state, at }: { back: string; title: string; state: SignedIn['state']; at: string | null }) {
  const t = useT()
  const language = useLanguage()
  return (
    <Page title={t('mobile.signIn.title')} back={back}>
      <section className="card signed-in" role="status">
        <b className="big-mark" aria-hidden="true">
          ✓
        </b>
        <p className="lead">
          {t('mobile.signIn.done')} {at !== null && <time dateTime={at}>{showTime(at, language)}</time>}
        </p>
        <p>{title}</p>
        <p className="quiet">{t(state === 'PRESENT_ONLINE' ? 'mobile.signIn.keptOnline' : 'mobile.signIn.keptOnsite')}</p>
      </section>
    </Page>
  )
}
