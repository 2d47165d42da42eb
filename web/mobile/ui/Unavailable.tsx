import type { ReactElement, ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import { isKiosk } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useOptionalSession } from '../../shared/session.tsx'
import { Empty } from '../../shared/states.tsx'

/** Stands in for published content that the server did not find. It may be for members only, so a visitor can sign in and return. */
export function Unavailable({ children }: { children?: ReactNode }): ReactElement {
  const t = useT()
  const [path] = useLocation()
  const maySignIn = useOptionalSession() === null && !isKiosk
  return (
    <Empty text={t(maySignIn ? 'mobile.unavailable.visitor' : 'mobile.unavailable.user')}>
      {maySignIn && (
        <Link href={`${path}?sign-in`} className="button">
          {t('mobile.unavailable.signIn')}
        </Link>
      )}
      {children}
    </Empty>
  )
}
