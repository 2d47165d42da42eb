/** The signed-in user and their current post. */
import { lazy, Suspense, useContext, useEffect, useState, type ReactNode } from 'react'
import { me as meOperation, signOut as signOutOperation } from '#contract/portal/identity'
import { isOffice } from '#contract/roles'
import { type QueryClient, useQueryClient } from '@tanstack/react-query'
import { Logo } from './branding.tsx'
import { clearOfflineData, onSignedOut, onStaffSignInNeeded, type Problem, setPostOverride, countPendingCommands } from './client.ts'
import { saveLocal, loadLocal } from './device.ts'
import { claimDrafts, clearAllDrafts } from './form/draft.ts'
import { useT } from './i18n.ts'
import { prefetchOperation, useAction, useOperation } from './query.ts'
import { hasSmsCodes, type Me, type Post, type Session, SessionContext, useSession } from './sessionContext.ts'
import { SignOutWarning } from './SignOutWarning.tsx'
import { SignIn } from './SignIn.tsx'
import { Failed, Loading } from './states.tsx'
import { lazyExtra } from './lazyPage.ts'

/** Rarely needed, so it loads after the page. */
const ReauthPrompt = lazyExtra(async () => (await import('./ReauthPrompt.tsx')).ReauthPrompt)
const InitialPasswordPage = lazy(async () => ({ default: (await import('./portal/identity/InitialPasswordPage.tsx')).InitialPasswordPage }))
const StaffGate = lazy(async () => ({ default: (await import('./portal/identity/staff/StaffGate.tsx')).StaffGate }))

export { type Post, type Session, useSession }

/** Returns the session, or null for a visitor and outside `SessionGate`. */
export const useOptionalSession = (): Session | null => useContext(SessionContext)

/** Returns the user and their post if they are already known. It makes no request, so public pages stay anonymous. */
export function useKnownUser(): Pick<Session, 'me' | 'post'> | null {
  const session = useOptionalSession()
  const me = useOperation(meOperation, {}, { enabled: false }).data
  return session ?? (me === undefined ? null : { me, post: me.posts.find(({ id }) => id === loadLocal('post')) ?? null })
}

/** Returns whether the user can select this post. A guest post is applied automatically instead. */
export const isSelectablePost = ({ role }: Post): boolean => role !== 'GUEST'

/** Returns the post to use for an organisation: the guest post where the user is a guest, and otherwise their own. */
function postForOrganisation(organisationId: string, { me, post }: Session): Post | null {
  if (post === null || post.organisationId === organisationId) return post
  const postsThere = me.posts.filter((each) => each.organisationId === organisationId)
  return postsThere.find((each) => !isSelectablePost(each)) ?? (isSelectablePost(post) ? post : (postsThere[0] ?? post))
}

interface OrganisationPostScopeProps {
  organisationId: string
  children: ReactNode
}

/** Makes all requests on an organisation's page use the post that `postForOrganisation` returns, even if another is selected. */
export function OrganisationPostScope({ organisationId, children }: OrganisationPostScopeProps) {
  const session = useSession()
  const post = postForOrganisation(organisationId, session)
  const overridePostId = post?.id === session.post?.id ? undefined : post?.id
  // Set it during render, before the children make requests.
  setPostOverride(overridePostId)
  useEffect(() => {
    setPostOverride(overridePostId)
    return () => setPostOverride(undefined)
  }, [overridePostId])
  return <SessionContext value={overridePostId === undefined ? session : { ...session, post }}>{children}</SessionContext>
}

/** Finds an officer post granted since this device last saw the user's posts, so that the app can switch to it automatically. */
function detectNewOfficerPost({ accountId, posts }: Me): Post | undefined {
  const [storedAccountId, ...known] = (loadLocal('posts') ?? '').split(' ')
  const current = [accountId, ...posts.map(({ id }) => id)].join(' ')
  if (current !== loadLocal('posts')) saveLocal('posts', current)
  return storedAccountId === accountId ? posts.find(({ id, role }) => isOffice(role) && !known.includes(id)) : undefined
}

/** A session is tied to a device ID. Without an ID there can be no session, so no request is needed. */
const mayBeSignedIn = () => loadLocal('device') !== null

/** Prefetches the current user while the app is still starting. */
export function prefetchCurrentUser(queries: QueryClient): void {
  if (mayBeSignedIn()) void prefetchOperation(queries, meOperation, {})
}

interface SessionGateProps {
  face: 'mobile' | 'console' | 'screen'
  /** Picks the initial post if none has been selected on this device. */
  prefers?: (post: Post, index: number, posts: readonly Post[]) => boolean
  /** Shown above the sign-in form. */
  signInNotice?: ReactNode
  /** Renders the app for a visitor. `hasEnded` is true if this device had a session and the user did not sign out here. */
  renderVisitor?: (signInPage: ReactNode, hasEnded: boolean) => ReactNode
  children: ReactNode
}

/** Renders its children for a signed-in user, and otherwise the sign-in page. */
export function SessionGate({ face, prefers, signInNotice, renderVisitor, children }: SessionGateProps) {
  const queries = useQueryClient()
  const [signedOut, setSignedOut] = useState(() => !mayBeSignedIn())
  const [hadAccount] = useState(() => loadLocal('account') !== null)
  const [warned, setWarned] = useState(false)
  /** True if the user signed out here. Otherwise the sign-in page explains that the session was ended elsewhere. */
  const [signedOutHere, setSignedOutHere] = useState(false)
  const request = useOperation(meOperation, {}, { enabled: !signedOut })
  const signOutAction = useAction(signOutOperation)
  const [postId, setPostId] = useState(loadLocal('post'))
  useEffect(() => onSignedOut(() => setSignedOut(true)), [])

  const me = request.data
  const newPost = me === undefined ? undefined : detectNewOfficerPost(me)
  if (newPost !== undefined) setPostId(newPost.id)
  const post =
    me === undefined
      ? null
      : (me.posts.find(({ id }) => id === postId) ??
        me.posts.find(prefers ?? isSelectablePost) ??
        me.posts.find(isSelectablePost) ??
        me.posts[0] ??
        null)
  // Store the post before the children render, because their requests use it.
  if (me !== undefined && loadLocal('post') !== (post?.id ?? null)) saveLocal('post', post?.id ?? null)

  // An offline phone without an account still shows the sign-in page.
  const isOfflineWithoutAccount =
    face === 'mobile' && me === undefined && request.error?.code === 'OFFLINE' && loadLocal('account') === null
  if (signedOut || isOfflineWithoutAccount || request.error?.code === 'NOT_SIGNED_IN' || isLostPost(request.error)) {
    const signInPage = (
      <SignIn
        face={face}
        notice={signInNotice}
        ended={signedOut && me !== undefined && !signedOutHere}
        onSignedIn={() => {
          setSignedOutHere(false)
          setPostId(null)
          setSignedOut(false)
          void queries.resetQueries()
        }}
      />
    )
    return renderVisitor?.(signInPage, (hadAccount || me !== undefined) && !signedOutHere) ?? signInPage
  }
  if (me === undefined)
    return (
      <SplashScreen>{request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}</SplashScreen>
    )
  claimDrafts(me.accountId)
  const session: Session = {
    me,
    post,
    choosePost(id) {
      saveLocal('post', id)
      setPostId(id)
      void queries.resetQueries()
    },
    signOut() {
      if (countPendingCommands() > 0) setWarned(true)
      else void completeSignOut()
    },
  }
  async function completeSignOut() {
    setWarned(false)
    if (!(await trySignOut(() => signOutAction.run({})))) return
    setSignedOutHere(true)
    clearAllDrafts()
    await clearOfflineData()
    queries.clear()
    setSignedOut(true)
  }
  if (warned) return <SignOutWarning count={countPendingCommands()} stay={() => setWarned(false)} leave={() => void completeSignOut()} />
  return (
    <SessionContext value={session}>
      <StaffPolicyBoundary me={me}>{me.mustChangePassword !== true && children}</StaffPolicyBoundary>
      <Suspense>
        {me.mustChangePassword === true && <InitialPasswordPage onChanged={() => void queries.resetQueries()} signOut={session.signOut} />}
        <ReauthPrompt hasPassword={me.hasPassword} hasCodes={hasSmsCodes(me)} />
      </Suspense>
    </SessionContext>
  )
}

/** Mounts the pages once the staff sign-in policy is met. They then stay mounted behind any later step, so unsaved work survives. */
function StaffPolicyBoundary({ me: { accountId, staffSignIn }, children }: { me: Me; children: ReactNode }) {
  const queries = useQueryClient()
  // A user from the offline cache may be older than the policy or the lock, so the device's own record counts too.
  const isExempt = !staffSignIn && !loadLocal(`lock.${accountId}`)
  const [isAdmitted, setAdmitted] = useState(isExempt)
  // The policy can be turned on while the page is open.
  useEffect(
    () => onStaffSignInNeeded(() => void (isExempt && queries.invalidateQueries({ queryKey: [meOperation.id] }, { cancelRefetch: false }))),
    [isExempt, queries],
  )
  return (
    <>
      {(isAdmitted || isExempt) && children}
      <Suspense>{!isExempt && <StaffGate key={accountId} setAdmitted={setAdmitted} />}</Suspense>
    </>
  )
}

/** Shows the app's name with a loading or error state until the user is known. */
function SplashScreen({ children }: { children: ReactNode }) {
  const t = useT()
  return (
    <main className="door">
      <h1>
        <Logo size={40} /> {t('shared.name')}
      </h1>
      {children}
    </main>
  )
}

/** Signs out and clears the stored post. If the request fails, the user stays signed in. */
async function trySignOut(signOut: () => Promise<unknown>): Promise<boolean> {
  try {
    await signOut()
  } catch {
    return false
  }
  saveLocal('post', null)
  // Ends a guided tour of the demo.
  dispatchEvent(new Event('signout'))
  return true
}

/** Detects that the user no longer holds the stored post, and clears it. The user must then sign in again. */
function isLostPost(error: Problem | null): boolean {
  if (error?.code !== 'NOT_ALLOWED') return false
  saveLocal('post', null)
  return true
}
