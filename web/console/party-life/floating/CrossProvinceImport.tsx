/**
 * Recognition across provinces (省外互认): imports a signed file of records from a host in another province. Importing it twice adds
 * nothing.
 */
import { useId, useRef, useState } from 'react'
import { importExchange } from '#contract/party-life/passes'
import type { ReturnsOf } from '#contract/operation'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

export function CrossProvinceImport({ organisationId }: { organisationId: string }) {
  const t = useT()
  const localize = useLocalize()
  const id = useId()
  const input = useRef<HTMLInputElement>(null)
  const { run, busy, problem } = useAction(importExchange)
  const [name, setName] = useState('')
  const [result, setResult] = useState<ReturnsOf<typeof importExchange> | null>(null)

  async function open(file: File | undefined) {
    if (file === undefined) return
    setName(file.name)
    setResult(null)
    try {
      setResult(await run({ params: { organisationId }, body: { file: await file.text() } }))
    } finally {
      if (input.current !== null) input.current.value = ''
    }
  }

  return (
    <div className="stack">
      <p>{t('console.floating.exchange.note')}</p>
      <div className="field">
        <label htmlFor={id}>{t('console.floating.exchange.choose')}</label>
        <input
          id={id}
          ref={input}
          type="file"
          disabled={busy}
          accept=".json,.jws,.txt,application/json,text/plain"
          onChange={(event) => void open(event.target.files?.[0]).catch(() => {})}
        />
      </div>
      <FormError problem={problem} />
      <div role="status" className="stack">
        {busy && <p>{t('console.floating.exchange.reading', { name })}</p>}
        {result !== null && (
          <>
            <p>
              <b>{t('console.floating.exchange.from', { from: result.from })}</b>
            </p>
            <p>
              <StatusBadge tone="ok">{t('console.floating.exchange.added', { count: result.added })}</StatusBadge>
            </p>
            {result.repeated > 0 && <p>{t('console.floating.exchange.repeated', { count: result.repeated })}</p>}
            {result.left.map(({ why, n }) => (
              <p key={why.zh}>
                <StatusBadge tone="wait">{t('console.floating.exchange.left', { count: n })}</StatusBadge> {localize(why)}
              </p>
            ))}
          </>
        )}
      </div>
    </div>
  )
}
