/** One service item: its current details, its version history, and buttons to suspend or cancel it. */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { getItemRecord } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { getItem } from '#contract/public-services/services'
import { itemStatuses } from '#procedures/services'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { dateText } from '../../../ui/dates.ts'
import { useToday } from '../../../ui/field/today.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { usePermission } from '../../../ui/permissions.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { ServiceTerms } from '../standards/ServiceTerms.tsx'
import { CatalogueAmendmentForm } from './CatalogueAmendmentForm.tsx'

type ItemDetail = ReturnsOf<typeof getItemRecord>

/** @param keeperId the agency for which the user may amend the catalogue, if any */
export function ItemRecord({ code, keeperId }: { code: string; keeperId: string | undefined }) {
  const localize = useLocalize()
  const request = useOperation(getItemRecord, { params: { code } })
  return (
    <QueryBoundary request={request}>
      {(item) => (
        <>
          {item.begun && <ItemLinks code={code} isOffered={item.status === 'IN_USE'} />}
          {item.begun && <ServiceTerms key={code} code={code} />}
          <DescriptionList facts={item.elements.map(({ head, says }) => [localize(head), localize(says)] as const)} />
          {item.lists
            .filter(({ entries }) => entries.length > 0)
            .map(({ head, entries }) => (
              <section key={head.zh} aria-label={localize(head)}>
                <h3>{localize(head)}</h3>
                <ul className="points">
                  {entries.map(({ name, facts }) => (
                    <li key={name.zh}>
                      {localize(name)}
                      <div className="quiet">{facts.map(localize).join(' · ')}</div>
                    </li>
                  ))}
                </ul>
              </section>
            ))}
          <Versions {...item} />
          {keeperId !== undefined && <StatusActions agencyId={keeperId} rows={item.rows} />}
        </>
      )}
    </QueryBoundary>
  )
}

/** Shows a life-event bundle (一件事). It has no details of its own and changes when its items change. */
export function LifeEventDetail({ code, onOpen }: { code: string; onOpen: (code: string) => void }) {
  const t = useT()
  const localize = useLocalize()
  const request = useOperation(getItem, { params: { code }, query: {} })
  return (
    <QueryBoundary request={request}>
      {({ about, parts, status }) => (
        <>
          <ItemLinks code={code} isOffered={status === 'IN_USE'} />
          <p>{localize(about)}</p>
          <ServiceTerms key={code} code={code} />
          <section aria-label={t('catalogue.parts')}>
            <h3>{t('catalogue.parts')}</h3>
            <ul className="plain">
              {parts.map((part) => (
                <li key={part.code}>
                  <Button type="link" onClick={() => onOpen(part.code)}>
                    {localize(part.name)}
                  </Button>
                </li>
              ))}
            </ul>
          </section>
        </>
      )}
    </QueryBoundary>
  )
}

function ItemLinks({ code, isOffered }: { code: string; isOffered: boolean }) {
  const t = useT()
  const handlesCases = usePermission()('handle:case')
  return (
    <p className="buttons">
      {isOffered && handlesCases && <Link href={`/cases?new=${code}`}>{t('catalogue.apply')}</Link>}
      <a href={`/services/${code}`} target="_blank" rel="noreferrer">
        {t('catalogue.guide')}
      </a>
    </p>
  )
}

function Versions({ version: currentVersion, versions }: ItemDetail) {
  const today = useToday()
  const t = useT()
  const localize = useLocalize()
  return (
    <section aria-label={t('catalogue.versions')}>
      <h3>{t('catalogue.versions')}</h3>
      <ul className="plain catalogue-entries">
        {versions.map(({ version, from, source, difference }, n) => {
          const versionStatus =
            versions[n - 1]?.from === from ? 'replaced' : from > today ? 'ahead' : version === currentVersion ? 'holds' : 'past'
          return (
            <li key={version}>
              <p className="apart">
                <b>{t('catalogue.version', { version, day: dateText(from) })}</b>
                <StatusBadge tone={versionStatus === 'holds' ? 'ok' : versionStatus === 'ahead' ? 'wait' : 'calm'}>
                  {t(`catalogue.stands.${versionStatus}`)}
                </StatusBadge>
              </p>
              <ul className="points">
                {difference.map((one) => (
                  <li key={one.zh}>{localize(one)}</li>
                ))}
              </ul>
              <p className="quiet">{source === null ? t('catalogue.shipped') : t('catalogue.laidDown', { source })}</p>
            </li>
          )
        })}
      </ul>
    </section>
  )
}

/** Changes an item's status by creating a version that differs only in status. */
function StatusActions({ agencyId, rows }: { agencyId: string; rows: ItemDetail['rows'] }) {
  const t = useT()
  const [next, setNext] = useState<(typeof itemStatuses)[number]>()
  if (next !== undefined) {
    const changed = rows.map((row) => (row.part === 'item' ? { ...row, cells: { ...row.cells, status: next } } : row))
    return <CatalogueAmendmentForm agencyId={agencyId} rows={changed} act={t(`catalogue.to.${next}`)} onLeave={() => setNext(undefined)} />
  }
  return (
    <div className="buttons">
      {itemStatuses
        .filter((status) => itemStatuses.words[status].zh !== rows[0]?.cells['status'])
        .map((status) => (
          <Button key={status} onClick={() => setNext(status)}>
            {t(`catalogue.to.${status}`)}
          </Button>
        ))}
    </div>
  )
}
