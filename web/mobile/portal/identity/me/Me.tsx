/** Profile tab (我的): shortcuts, the large-text switch, settings, help and sign-out. */
import { Redirect, useLocation } from 'wouter'
import { setLanguage, useLanguage, useT } from '../../../../shared/i18n.ts'
import { setLargeText, chooseTheme, useLargeText, useThemeChoice } from '../../../../shared/appearance.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Choice } from '../../../ui/Choice.tsx'
import { PostSwitcher } from '../../../home/PostSwitcher.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { IconGrid } from '../../../ui/IconGrid.tsx'
import { Page } from '../../../ui/Page.tsx'
import { LinkList } from '../../../ui/LinkList.tsx'
import { Switch } from '../../../ui/Switch.tsx'
import { profileSections, menuEntries } from '../../../ui/menu.ts'
import '../../install/translations.ts'

export function Me() {
  const t = useT()
  const isLargeText = useLargeText()
  const session = useSession()
  const { me, signOut } = session
  const [, navigate] = useLocation()
  return (
    <Page
      title={me.name}
      aside={
        <span className="my-avatar">
          <Icon name="person" />
        </span>
      }
      banner={<PostSwitcher />}
    >
      <IconGrid
        items={[
          { href: '/tasks', name: t('homePage.shortcuts.tasks'), icon: 'calendar' },
          { href: '/cases', name: t('mobile.services.mine'), icon: 'review', tone: 'service' },
          { href: '/notices', name: t('mobile.home.notices'), icon: 'bell' },
          me.member === null
            ? { href: '/follow', name: t('homePage.shortcuts.follow'), icon: 'clock', tone: 'service' }
            : { href: '/me/attendance', name: t('mobile.home.attendance'), icon: 'meeting', tone: 'service' },
        ]}
      />
      <section className="card switches">
        <Switch name={t('mobile.me.elder')} hint={t('mobile.me.elderHint')} on={isLargeText} onChange={setLargeText} />
      </section>
      <LinkList
        rows={profileSections.map((group) => ({
          href: `/me/${group}`,
          name: t(`mobile.me.group.${group}`),
          note: menuEntries(session, group)
            .slice(0, 3)
            .map(({ name }) => t(name))
            .join(t('mobile.me.and')),
        }))}
      />
      <LinkList
        rows={[
          { href: '/install', name: t('install.title') },
          { href: '/help/', name: t('signIn.help') },
          { href: '/terms', name: t('signIn.terms') },
          { href: '/privacy', name: t('signIn.privacy') },
        ]}
      />
      <button
        type="button"
        className="button outline wide"
        onClick={() => {
          // The next user to sign in should start on the home page.
          navigate('/')
          signOut()
        }}
      >
        {t('mobile.me.signOut')}
      </button>
    </Page>
  )
}

/** Lists the pages in one group of the profile tab (我). */
export function MyGroup({ name }: { name: string }) {
  const t = useT()
  const session = useSession()
  const group = profileSections.find((each) => each === name)
  if (group === undefined) return <Redirect to="/me" replace />
  return (
    <Page title={t(`mobile.me.group.${group}`)} back="/me">
      <LinkList rows={menuEntries(session, group).map(({ href, name: labelKey }) => ({ href, name: t(labelKey) }))} />
      {group === 'looks' && <AppearanceSettings />}
    </Page>
  )
}

function AppearanceSettings() {
  const t = useT()
  const language = useLanguage()
  const theme = useThemeChoice()
  return (
    <section className="card switches">
      <Choice
        label={t('mobile.me.theme')}
        value={theme}
        options={[
          { value: 'system', name: t('mobile.me.system') },
          { value: 'light', name: t('mobile.me.light') },
          { value: 'dark', name: t('mobile.me.dark') },
        ]}
        onChange={chooseTheme}
      />
      <Choice
        label={t('mobile.me.language')}
        value={language}
        options={[
          { value: 'zh', name: '中文' },
          { value: 'en', name: 'English' },
        ]}
        onChange={(to) => void setLanguage(to)}
      />
    </section>
  )
}
