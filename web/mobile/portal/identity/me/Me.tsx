/** Profile tab (我): three groups of links, the large-text switch (placed first so that it is easy to find), and sign-out. */
import { Redirect, useLocation } from 'wouter'
import { roles } from '#contract/roles'
import { setLanguage, useLanguage, useT } from '../../../../shared/i18n.ts'
import { setLargeText, chooseTheme, useLargeText, useThemeChoice } from '../../../../shared/appearance.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Choice } from '../../../ui/Choice.tsx'
import { Page } from '../../../ui/Page.tsx'
import { LinkList } from '../../../ui/LinkList.tsx'
import { Switch } from '../../../ui/Switch.tsx'
import { profileSections, menuEntries } from '../../../ui/menu.ts'

export function Me() {
  const t = useT()
  const isLargeText = useLargeText()
  const session = useSession()
  const { me, post, signOut } = session
  const [, navigate] = useLocation()
  return (
    <Page title={me.name}>
      <p className="post-line">
        {post === null
          ? (me.member?.organisationName ?? t('mobile.home.noPost'))
          : t('mobile.home.postName', { organisation: post.organisationName, role: t(roles[post.role]) })}
      </p>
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
