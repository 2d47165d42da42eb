import type { ReactElement } from 'react'
import { wordingOf } from '#procedures'
import { useT } from '../../i18n.ts'
import type { Reply } from './forms.ts'
import './translations.ts'

/** Says that a correction uses a newer version, and names the answers that were emptied because their meaning changed. */
export function UpgradeNote({ reply: { upgrade, answers } }: { reply: Reply }): ReactElement | null {
  const t = useT()
  if (upgrade === null) return null
  const emptied = upgrade.design.fields.filter(({ key }) => upgrade.changedKeys.includes(key) && answers[key] !== undefined)
  return (
    <div className="note">
      <p>{t('officeForms.upgraded', { version: upgrade.version })}</p>
      {emptied.length > 0 && <p>{t('officeForms.answerAgain', { fields: emptied.map(wordingOf).join(t('officeForms.separator')) })}</p>}
    </div>
  )
}
