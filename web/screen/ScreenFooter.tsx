import { type ReactNode, useId } from 'react'
import { placeName } from '../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../shared/i18n.ts'
import { LanguageSwitch } from '../shared/LanguageSwitch.tsx'
import { chooseTheme, useTheme } from '../shared/appearance.ts'
import { useSession } from '../shared/session.tsx'
import { useScreenNavigate } from './steer/ScreenLink.tsx'

/** Page footer with keyboard hints and settings. `children` are the page's own controls. */
export function ScreenFooter({ hint = true, children }: { hint?: boolean; children?: ReactNode }) {
  const t = useT()
  return (
    <footer className="foot">
      <p>
        <b>{t('shared.name')}</b> <span>{t('screen.title')}</span>
      </p>
      {hint && <p className="foot-hint">{t('screen.map.hint')}</p>}
      <FooterControls>{children}</FooterControls>
    </footer>
  )
}

function FooterControls({ children }: { children: ReactNode }) {
  const t = useT()
  const theme = useTheme()
  const session = useSession()
  const other = theme === 'dark' ? 'light' : 'dark'
  return (
    <div className="switches">
      {children}
      <PostChoice />
      {session.me.demo && (
        <button type="button" onClick={() => location.assign('/portal')}>
          {t('shared.frontPage')}
        </button>
      )}
      <button type="button" onClick={() => chooseTheme(other)}>
        {t(`screen.switches.${other}`)}
      </button>
      <LanguageSwitch />
      <button type="button" onClick={() => session.signOut()}>
        {t('screen.switches.signOut')}
      </button>
    </div>
  )
}

/** Shows the user and the active post, with a selector if they have several. */
function PostChoice() {
  const t = useT()
  const localize = useLocalize()
  const navigate = useScreenNavigate()
  const label = useId()
  const session = useSession()
  const { me, post } = session
  const nameOf = (one: NonNullable<typeof post>) => `${placeName(one.organisationName, 'short')} · ${localize(one.roleName)}`
  if (post === null || me.posts.length === 1) return <span>{post === null ? me.name : `${me.name} · ${nameOf(post)}`}</span>
  return (
    <span className="switches-post">
      <label htmlFor={label}>{me.name}</label>
      <select
        id={label}
        aria-label={t('screen.switches.post')}
        value={post.id}
        onChange={(event) => {
          session.choosePost(event.target.value)
          navigate('~/screen')
        }}
      >
        {me.posts.map((one) => (
          <option key={one.id} value={one.id}>
            {nameOf(one)}
          </option>
        ))}
      </select>
    </span>
  )
}
