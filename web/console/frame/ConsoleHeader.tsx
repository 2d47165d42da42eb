import {
  AppstoreOutlined,
  BellOutlined,
  DownOutlined,
  LogoutOutlined,
  FontSizeOutlined,
  MenuOutlined,
  MoonOutlined,
  QuestionCircleOutlined,
  SearchOutlined,
  SunOutlined,
} from '@ant-design/icons'
import { Link, useLocation } from 'wouter'
import { zones } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { getOrganisation } from '#contract/directory/organisations'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { LanguageSwitch } from '../../shared/LanguageSwitch.tsx'
import { setLargeText, chooseTheme, useLargeText, useTheme } from '../../shared/appearance.ts'
import { Logo, useBranding } from '../../shared/branding.tsx'
import { useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { clearAllDrafts } from '../../shared/form/draft.ts'
import { usePermission } from '../ui/permissions.ts'

interface ConsoleHeaderProps {
  menu: { open: boolean; onToggle: () => void }
  onFind: () => void
  /** The selected organisation and the state of the tree. Undefined if the post cannot read organisations. */
  scope: { id: string; open: boolean; onOpen: () => void } | undefined
}

export function ConsoleHeader({ menu, onFind, scope }: ConsoleHeaderProps) {
  const t = useT()
  const { displayName } = useBranding()
  const theme = useTheme()
  const largeText = useLargeText()
  const { me, signOut } = useSession()
  const handlesCases = usePermission()('handle:case')
  const unread = useOperation(listNotifications, { query: { limit: 1 } }).data?.unread ?? 0
  return (
    <header className="head">
      <button type="button" className="icon" aria-label={t('frame.menu')} aria-expanded={menu.open} onClick={menu.onToggle}>
        <MenuOutlined aria-hidden />
      </button>
      <Link href="/" className="head-name">
        <Logo size={28} />
        <span>{displayName ?? t('shared.name')}</span>
      </Link>
      {scope && <ScopeButton {...scope} />}
      <span className="head-zone tag" data-zone={me.zone}>
        {t(zones.words[me.zone])}
      </span>
      {me.demo && <span className="head-demo tag">{t('shared.demoBanner')}</span>}
      <button type="button" className="head-find" onClick={onFind}>
        <SearchOutlined aria-hidden />
        <span>{t(handlesCases ? 'console.find.openCases' : 'console.find.open')}</span>
        <kbd>Ctrl K</kbd>
      </button>
      <PostSwitcher />
      {me.zone !== 'intranet' && (
        <a href="/portal" className="icon" aria-label={t('shared.frontPage')} title={t('shared.frontPage')}>
          <AppstoreOutlined aria-hidden />
        </a>
      )}
      {me.zone !== 'intranet' && (
        <a href="/" className="head-phone">
          {t('console.toPhone')}
        </a>
      )}
      <a href="/help/" target="_blank" rel="noreferrer" className="head-help">
        <QuestionCircleOutlined aria-hidden /> {t('frame.help')}
      </a>
      <Link href="/me/inbox" className="icon" aria-label={t('console.inbox.unread', { count: unread })}>
        <BellOutlined aria-hidden />
        {unread > 0 && <span className="head-unread">{unread}</span>}
      </Link>
      <button
        type="button"
        className="icon"
        aria-label={t(theme === 'dark' ? 'console.theme.toLight' : 'console.theme.toDark')}
        onClick={() => chooseTheme(theme === 'dark' ? 'light' : 'dark')}
      >
        {theme === 'dark' ? <SunOutlined aria-hidden /> : <MoonOutlined aria-hidden />}
      </button>
      <button
        type="button"
        className="icon"
        aria-label={t('shared.signIn.largeText')}
        aria-pressed={largeText}
        onClick={() => setLargeText(!largeText)}
      >
        <FontSizeOutlined aria-hidden />
      </button>
      <LanguageSwitch className="icon" isShort />
      <Link href="/me/looked" className="head-me">
        {me.name}
      </Link>
      <button
        type="button"
        className="icon"
        aria-label={t('console.signOut')}
        onClick={() => {
          clearAllDrafts()
          signOut()
        }}
      >
        <LogoutOutlined aria-hidden />
      </button>
    </header>
  )
}

/** Shows the selected organisation as a button that opens the tree, or as plain text if there is nothing else to select. */
function ScopeButton({ id, open, onOpen }: NonNullable<ConsoleHeaderProps['scope']>) {
  const t = useT()
  const { post } = useSession()
  const organisation = useOperation(getOrganisation, { params: { organisationId: id }, query: {} }).data
  const name = organisation ? placeName(organisation.shortName, 'short') : t('shared.name')
  if (organisation?.children === 0 && id === post?.organisationId) return <span className="head-scope">{name}</span>
  return (
    <button type="button" className="head-scope" aria-expanded={open} aria-label={t('console.tree.choose', { name })} onClick={onOpen}>
      {name} <DownOutlined aria-hidden />
    </button>
  )
}

/** Shows and switches the current post. It is always visible, because permissions of different posts are never combined. */
function PostSwitcher() {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const { me, post, choosePost } = useSession()
  if (post === null) return null
  if (me.posts.length === 1) {
    return (
      <span className="head-post">
        <b>{localize(post.roleName)}</b> {placeName(post.organisationName, 'short')}
      </span>
    )
  }
  return (
    <select
      className="head-post"
      aria-label={t('console.post.choose')}
      value={post.id}
      onChange={(event) => {
        choosePost(event.target.value)
        navigate('/')
      }}
    >
      {me.posts.map((each) => (
        <option key={each.id} value={each.id}>
          {localize(each.roleName)} · {placeName(each.organisationName, 'short')}
        </option>
      ))}
    </select>
  )
}
