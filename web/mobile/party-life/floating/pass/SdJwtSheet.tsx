/** Exports the pass as an SD-JWT VC, for third-party software that cannot read the native format. */
import { useState } from 'react'
import { useT } from '../../../../shared/i18n.ts'
import { BottomSheet } from '../../../ui/BottomSheet.tsx'

export function SdJwtSheet({ twin, onClose }: { twin: string; onClose: () => void }) {
  const t = useT()
  const [message, setMessage] = useState('')
  async function copy() {
    try {
      await navigator.clipboard.writeText(twin)
      setMessage(t('mobile.calendar.copied'))
    } catch {
      setMessage(t('mobile.pass.twin.copyYourself'))
    }
  }
  return (
    <BottomSheet title={t('mobile.pass.twin.title')} onClose={onClose}>
      <p>{t('mobile.pass.twin.about')}</p>
      <textarea className="pass-twin" readOnly rows={6} aria-label={t('mobile.pass.twin.text')} value={twin} />
      <button type="button" className="button wide" onClick={() => void copy()}>
        {t('mobile.pass.twin.copy')}
      </button>
      <p className="note" role="status">
        {message}
      </p>
    </BottomSheet>
  )
}
