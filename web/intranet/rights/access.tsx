/** Access controls for pages that show a cadre file: the purpose selector and the notices for restricted sections. */
import { LockOutlined, UnlockOutlined } from '@ant-design/icons'
import { Button, Input } from 'antd'
import { type ReactNode, useState } from 'react'
import { endOpening, openSealed } from '#contract/intranet/cadres'
import { type Part, parts, type Purpose, purposes } from '#contract/intranet/personnel'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useUrlState } from '../../console/ui/urls.ts'
import { formatDateTime } from '../../shared/dates.ts'
import { newId } from '../../shared/device.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import './rights.css'

/**
 * Returns the selected purpose and its selector. The purpose is stored in the URL, so the user selects it once for many files. Render
 * `chooser` above the file, and never show a file without a purpose.
 */
export function usePurpose<Allowed extends Purpose>(allowed: readonly Allowed[]): { purpose: Allowed | undefined; chooser: ReactNode } {
  const t = useT()
  const address = useUrlState()
  const purpose = allowed.find((each) => each === address.get('purpose'))
  const chooser = (
    <div className="purposes" role="group" aria-label={t('rights.why')}>
      <span className="quiet">{t(purpose === undefined ? 'rights.sayWhy' : 'rights.why')}</span>
      {allowed.map((each) => (
        <Button
          key={each}
          size={purpose === undefined ? 'middle' : 'small'}
          aria-pressed={each === purpose}
          {...(each === purpose ? { color: 'primary', variant: 'outlined' } : {})}
          onClick={() => address.set({ purpose: each })}
        >
          {t(purposes.words[each])}
        </Button>
      ))}
    </div>
  )
  return { purpose, chooser }
}

interface CadreFileParams {
  organisationId: string
  cadreId: string
}

/** Placeholder for a section that the user may not read. For the sealed section it offers to request access. */
export function RestrictedSection({ part, file }: { part: Part; file: CadreFileParams }) {
  const t = useT()
  const [reason, setReason] = useState('')
  const [ids] = useState(() => ({ AGREED: newId(), EMERGENCY: newId() }))
  const opening = useAction(openSealed)
  const requestAccess = (kind: keyof typeof ids) =>
    void opening.run({ params: { ...file, openingId: ids[kind] }, body: { kind, reason } }).catch(() => {})
  return (
    <div className="closed-part">
      <p className="quiet">
        <LockOutlined aria-hidden /> {t(part === 'SEALED' ? 'rights.sealed' : 'rights.closed', { part: t(parts.words[part]) })}
      </p>
      {part === 'SEALED' && (
        <div className="purposes">
          <Input
            aria-label={t('rights.reason')}
            placeholder={t('rights.reason')}
            maxLength={200}
            onChange={({ target }) => setReason(target.value)}
          />
          <Button disabled={reason.trim() === ''} onClick={() => requestAccess('AGREED')}>
            {t('rights.ask')}
          </Button>
          <Button danger disabled={reason.trim() === ''} onClick={() => requestAccess('EMERGENCY')}>
            {t('rights.break')}
          </Button>
        </div>
      )}
      <FormError problem={opening.problem} />
    </div>
  )
}

/** Banner above the sealed section while it is open, with a button to seal it again. */
export function UnsealedBanner({ organisationId, opening }: { organisationId: string; opening: { id: string; until: string } }) {
  const t = useT()
  const language = useLanguage()
  const ending = useAction(endOpening)
  return (
    <p className="purposes">
      <UnlockOutlined aria-hidden /> {t('rights.openUntil', { until: formatDateTime(opening.until, language) })}
      <Button size="small" onClick={() => void ending.run({ params: { organisationId, openingId: opening.id }, body: {} }).catch(() => {})}>
        {t('rights.seal')}
      </Button>
    </p>
  )
}
