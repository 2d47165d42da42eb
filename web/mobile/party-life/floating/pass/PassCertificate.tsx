import type { ReactNode } from 'react'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { Facts } from '../../../ui/Facts.tsx'
import '../certificateTranslations.ts'
import './certificate.css'

interface PassCertificateProps {
  name: string
  branch?: string | undefined
  /** Missing fields are left out: the home page shows few, and an offline copy has no number. */
  pass: { validUntil: string; number?: string; issuerName?: string; coSignedByName?: string }
  /** The QR code. */
  children?: ReactNode
  footer?: ReactNode
}

/** The face of the 流动党员电子活动证. It carries no official emblem or seal. */
export function PassCertificate({ name, branch, pass, children, footer }: PassCertificateProps) {
  const t = useT()
  const language = useLanguage()
  return (
    <section className="pass-certificate" aria-label={t('passFace.title')}>
      <p className="pass-title">{t('passFace.title')}</p>
      <div className="pass-sheet">
        {children}
        <Facts
          rows={[
            [
              t('passFace.name'),
              <b key="name" className="pass-name">
                {name}
              </b>,
            ],
            [t('passFace.number'), pass.number],
            [t('passFace.branch'), branch],
            [t('passFace.host'), pass.coSignedByName],
            [t('passFace.issuer'), pass.issuerName],
            [t('passFace.until'), formatDate(pass.validUntil, language)],
          ]}
        />
        {footer}
      </div>
    </section>
  )
}
