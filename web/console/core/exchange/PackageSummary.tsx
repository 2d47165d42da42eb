/** Shows the contents of a package to its approver. */
import { Button, Checkbox } from 'antd'
import { useState } from 'react'
import { approvePackage, type getExchange, getSummary, unpackPackage } from '#contract/core/exchange'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import zh from '../../../shared/core/exchange/i18n/exchange.zh.json'
import { useAction, useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'

/** Shows every field exactly as it is exported. A field without a translation uses its name from the list of released fields. */
function ExportedFields({ whole }: { whole: string }) {
  const t = useT()
  const formatValue = (value: unknown) =>
    typeof value === 'string' ? value : typeof value === 'boolean' ? t(value ? 'exchange.yes' : 'exchange.no') : JSON.stringify(value)
  return (
    <DescriptionList
      facts={Object.entries(JSON.parse(whole) as object).map(([name, value]) => [
        name in zh.fields ? t(`exchange.fields.${name as keyof typeof zh.fields}`) : name,
        formatValue(value),
      ])}
    />
  )
}

interface PackageSummaryProps {
  one: ReturnsOf<typeof getExchange>['packages'][number]
  /** True if the user can approve this package now. */
  isNext: boolean
  onDone: () => void
}

export function PackageSummary({ one, isNext, onDone }: PackageSummaryProps) {
  const t = useT()
  const params = { packageId: one.id }
  const request = useOperation(getSummary, { params })
  const approve = useAction(approvePackage)
  const unpack = useAction(unpackPackage)
  const [keptBack, setKeptBack] = useState<{ stream: string; key: string }[]>([])
  const isOpen = one.state === 'MADE'
  const finish = (work: Promise<unknown>) => void work.then(onDone, () => {})
  return (
    <QueryBoundary request={request}>
      {({ digest, parts }) => (
        <div className="stack">
          {parts.map(({ words, count, items }) => (
            <section key={words.en}>
              <h3>{t('exchange.count', { words: t(words), count })}</h3>
              {items.map(({ stream, key, line, whole }) => (
                <div className="inset" key={key}>
                  {whole === null ? <p>{line ?? t('exchange.gone', { key })}</p> : <ExportedFields whole={whole} />}
                  {isOpen && whole !== null && (
                    <Checkbox
                      onChange={({ target }) =>
                        setKeptBack(
                          target.checked ? [...keptBack, { stream, key }] : keptBack.filter((it) => it.key !== key || it.stream !== stream),
                        )
                      }
                    >
                      {t('exchange.keepBack')}
                    </Checkbox>
                  )}
                </div>
              ))}
              {items.length < count && (
                <p className="quiet">{t(items.length === 0 ? 'exchange.emptied' : 'exchange.samples', { count: items.length })}</p>
              )}
            </section>
          ))}
          {isOpen && !isNext && <p className="quiet">{t(one.isMine ? 'exchange.another' : 'exchange.earlier')}</p>}
          {keptBack.length > 0 && <p role="status">{t('exchange.keptBack', { count: keptBack.length })}</p>}
          {isOpen && (
            <div className="buttons">
              {isNext && (
                <Button
                  type="primary"
                  disabled={keptBack.length > 0}
                  loading={approve.busy}
                  onClick={() => finish(approve.run({ params, body: { digest } }))}
                >
                  {t('exchange.approve')}
                </Button>
              )}
              <Button loading={unpack.busy} onClick={() => finish(unpack.run({ params, body: { keptBack } }))}>
                {t('exchange.unpack')}
              </Button>
            </div>
          )}
          <FormError problem={approve.problem ?? unpack.problem} />
        </div>
      )}
    </QueryBoundary>
  )
}
