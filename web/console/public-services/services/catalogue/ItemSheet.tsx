/** Imports service items from a workbook. The server does a dry run, and the user sees the effect of each row before submitting. */
import { useState } from 'react'
import { mostItemRows, mostItems, readAmendmentFile, tryAmendment } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { byItem, faultInWords, type ItemRow, itemsInParts } from '#procedures/services'
import { call, Problem } from '../../../../shared/client.ts'
import { dynamicKey, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { SheetChoice } from '../../../ui/field/SheetChoice.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { Amending } from './Amending.tsx'

type Verdict = ReturnsOf<typeof tryAmendment>['verdicts'][number]

const tones = { wrong: 'bad', added: 'ok', changed: 'accent', same: 'calm' } as const
const verdicts = ['wrong', 'added', 'changed', 'same'] as const

export function ItemSheet({ agencyId }: { agencyId: string }) {
  const t = useT()
  const [far, setFar] = useState<{ done: number; of: number }>()
  const [read, setRead] = useState<{ judged: Verdict[]; items: ItemRow[][] }>()

  const trying = useAsyncAction(async (file: File) => {
    const unread = (words: string) => new Problem('INVALID', 400, words)
    const { rows, lacks } = await call(readAmendmentFile, { params: { agencyId }, body: file })
    if (lacks.length > 0) throw unread(t('catalogue.lacks', { lacks: lacks.join('、') }))
    const all = byItem(rows)
    if (all.length === 0) throw unread(t('catalogue.noRows'))
    const judged: Verdict[] = []
    for (const part of itemsInParts(all, mostItems, mostItemRows)) {
      setFar({ done: judged.length, of: all.length })
      judged.push(...(await call(tryAmendment, { params: { agencyId }, body: { rows: part } })).verdicts)
    }
    setRead({ judged, items: all.filter((_rows, n) => ['added', 'changed'].includes(judged[n]?.verdict ?? '')) })
  })

  function open(file: File) {
    setRead(undefined)
    setFar(undefined)
    trying.run(file).catch(() => {})
  }

  const those = (verdict: Verdict['verdict']) => read?.judged.filter((each) => each.verdict === verdict) ?? []
  return (
    <div className="stack">
      <p>{t('catalogue.sheetHow')}</p>
      <SheetChoice isNext={!read} disabled={trying.busy} onFile={open} />
      <FormError problem={trying.problem} />
      <p role="status">
        {trying.busy && !read && (far ? t('catalogue.trying', far) : t('shared.loading'))}
        {verdicts
          .filter((verdict) => those(verdict).length > 0)
          .map((verdict) => t(`catalogue.count.${verdict}`, { n: those(verdict).length }))
          .join(' · ')}
      </p>
      {read && (
        <ul className="plain catalogue-entries" aria-label={t('catalogue.verdicts')}>
          {verdicts.slice(0, -1).flatMap((verdict) => those(verdict).map((each) => <Said key={`${each.line} ${each.code}`} {...each} />))}
        </ul>
      )}
      {read && read.items.length > 0 && (
        <Amending agencyId={agencyId} items={read.items} act={t('catalogue.handInAll', { n: read.items.length })}>
          {those('wrong').length > 0 && <p className="quiet">{t('catalogue.leftOut', { n: those('wrong').length })}</p>}
        </Amending>
      )}
    </div>
  )
}

function Said({ line, code, name, verdict, difference, faults }: Verdict) {
  const t = useT()
  const localize = useLocalize()
  return (
    <li>
      <p className="apart">
        <span>
          <b>{name || code}</b> <span className="quiet">{t('catalogue.line', { line })}</span>
        </span>
        <StatusBadge tone={tones[verdict]}>{t(dynamicKey(`catalogue.says.${verdict}`))}</StatusBadge>
      </p>
      <ul className="points">
        {[...faults.map(faultInWords), ...difference].map((one) => (
          <li key={one.zh}>{localize(one)}</li>
        ))}
      </ul>
    </li>
  )
}
