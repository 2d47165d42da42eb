/** Meeting sign-in page. On site, the member scans or types the rotating code. Online, they tap a button. */
import { useEffect, useRef, useState } from 'react'
import { useSearch } from 'wouter'
import { signInToGathering } from '#contract/party-life/attendance'
import type { ReturnsOf } from '#contract/operation'
import { isGatheringUpcoming } from '#rules'
import { formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { findAttendingPost, type Gathering, type GatheringPath, isPresent, postHasPermission, gatheringHref } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'
import { Form } from '../../../ui/form/Form.tsx'

type SignedIn = ReturnsOf<typeof signInToGathering>

/** Extracts the token from a pasted URL, or from digits typed with spaces. */
const parseToken = (text: string) => /[?&]token=([^&\s]+)/.exec(text)?.[1] ?? text.replaceAll(/\s/g, '')

export function SignIn(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.signIn.title')}>
      {(gathering) => <SignInForm gathering={gathering} />}
    </WithGathering>
  )
}

function SignInForm({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const search = useSearch()
  const scanned = new URLSearchParams(search).get('token')
  const { run, busy, problem } = useAction(signInToGathering)
  const [done, setDone] = useState<SignedIn>()
  const [typed, setTyped] = useState('')
  const tried = useRef(false)
  const canAttend = postHasPermission(post, 'attend:gathering')
  const memberId = me.member?.memberId
  const { organisationId, id: gatheringId } = gathering

  function signIn(how: 'CODE' | 'ONLINE', token?: string) {
    if (memberId === undefined) return
    const body = { how, deviceAt: new Date().toISOString(), ...(token === undefined ? {} : { token }) }
    run({ params: { organisationId, gatheringId, memberId }, body }).then(setDone, () => {})
  }

  // Sign in automatically if the URL came from a scanned code.
  useEffect(() => {
    if (scanned === null || tried.current || !canAttend) return
    tried.current = true
    signIn('CODE', scanned)
  })

  const back = gatheringHref(gathering)
  const myAttendance = gathering.roster.find((row) => row.memberId === memberId)
  const signedIn =
    done ??
    (myAttendance !== undefined && isPresent(myAttendance.state)
      ? { state: myAttendance.state, confirmedAt: myAttendance.confirmedAt }
      : undefined)
  const memberPost = findAttendingPost(me.posts, organisationId)
  if (signedIn !== undefined)
    return <SignInConfirmation back={back} title={gathering.title} state={signedIn.state} at={signedIn.confirmedAt} />
  return (
    <Page title={t('mobile.signIn.title')} back={back}>
      <p className="lead">{gathering.title}</p>
      {gathering.state !== 'IN_PROGRESS' ? (
        <p className="nothing">{t(isGatheringUpcoming(gathering.state) ? 'mobile.signIn.notYet' : 'mobile.signIn.over')}</p>
      ) : !canAttend ? (
        <section className="card">
          <p>{t(memberPost === undefined ? 'mobile.signIn.noMember' : 'mobile.post.memberOnly')}</p>
          {memberPost !== undefined && (
            <button type="button" className="button wide" onClick={() => choosePost(memberPost.id)}>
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
          {/* The page shows the error, because all three ways to sign in share it. */}
          <Form
            className="card"
            action={{ busy, problem: null }}
            ready={typed.trim() !== ''}
            submitLabel={t('mobile.act.signIn')}
            submitClass={gathering.mode === 'ONSITE' ? 'wide' : 'outline wide'}
            onSend={() => signIn('CODE', parseToken(typed))}
          >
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
          </Form>
        </>
      )}
      <ErrorMessage problem={problem} />
      <p className="note">{t('mobile.signIn.stored')}</p>
    </Page>
  )
}

/** Confirms the sign-in and explains which data is stored: name, time and method, but never a location. */
function SignInConfirmation({ back, title, state, at }: { back: string; title: string; state: SignedIn['state']; at: string | null }) {
  const t = useT()
  const language = useLanguage()
  return (
    <Page title={t('mobile.signIn.title')} back={back}>
      <section className="card signed-in" role="status">
        <b className="big-mark" aria-hidden="true">
          ✓
        </b>
        <p className="lead">
          {t('mobile.signIn.done')} {at !== null && <time dateTime={at}>{formatTime(at, language)}</time>}
        </p>
        <p>{title}</p>
        <p className="quiet">{t(state === 'PRESENT_ONLINE' ? 'mobile.signIn.keptOnline' : 'mobile.signIn.keptOnsite')}</p>
      </section>
    </Page>
  )
}
