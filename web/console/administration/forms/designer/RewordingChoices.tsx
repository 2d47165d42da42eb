import { Checkbox } from 'antd'
import type { ReactElement } from 'react'
import type { Rewording } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'

interface RewordingChoicesProps {
  rewordings: readonly Rewording[]
  /** The paths whose meaning is unchanged. */
  value: readonly string[]
  onChange: (paths: string[]) => void
}

/** Asks for each reworded field or option whether earlier answers may be added to the new ones. */
export function RewordingChoices({ rewordings, value, onChange }: RewordingChoicesProps): ReactElement {
  const t = useT()
  return (
    <section className="inset" aria-label={t('formDesigner.reworded.title')}>
      <b>{t('formDesigner.reworded.title')}</b>
      <p className="quiet">{t('formDesigner.reworded.hint')}</p>
      <Checkbox.Group
        style={{ display: 'grid', gap: 8 }}
        value={[...value]}
        onChange={onChange}
        options={rewordings.map(({ path, within, before, after }) => ({
          value: path,
          label: [...within, t('formDesigner.reworded.item', { before, after })].join(' › '),
        }))}
      />
    </section>
  )
}
