/** Agency finder (办事找谁): the agencies responsible for a matter in an area, from village station to province. Needs no sign-in. */
import { useState } from 'react'
import { Link, useSearch } from 'wouter'
import { listAnswering, matters } from '#contract/directory/agencies'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { AreaSearch, type SelectedArea } from '../../party-life/floating/AreaSearch.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Field } from '../../ui/Field.tsx'
import { NativeSelect } from '../../ui/NativeSelect.tsx'
import { Page } from '../../ui/Page.tsx'

type Agency = ReturnsOf<typeof listAnswering>['items'][number]

export function Agencies() {
  const t = useT()
  // Links for members include their county code. `AreaSearch` looks up its name.
  const countyCode = new URLSearchParams(useSearch()).get('in') ?? ''
  const [place, setPlace] = useState<SelectedArea | undefined>(
    /^\d{6}$/.test(countyCode) ? { code: `${countyCode}000000`, name: '' } : undefined,
  )
  const [matter, setMatter] = useState<(typeof matters)[number]>('ANY')
  const area = (place?.code ?? '').padEnd(12, '0')
  const request = useOperation(listAnswering, { query: { area, matter } }, { enabled: place !== undefined, keep: true })
  return (
    <Page title={t('mobile.agencies.title')} back="/me">
      <section className="card" aria-label={t('mobile.agencies.ask')}>
        <AreaSearch label={t('mobile.agencies.place')} hint={t('mobile.agencies.placeHint')} place={place} onChange={setPlace} />
        <Field label={t('mobile.agencies.matter')}>
          {(attributes) => (
            <NativeSelect
              {...attributes}
              value={matter}
              options={matters.map((each) => ({ value: each, name: t(matters.words[each]) }))}
              onChange={setMatter}
            />
          )}
        </Field>
      </section>
      {place !== undefined &&
        request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {place !== undefined && request.data?.items.length === 0 && <Empty text={t('mobile.agencies.none')} />}
      {place !== undefined && request.data?.items.map((agency) => <AgencyCard key={agency.id} agency={agency} />)}
      {place !== undefined && <p className="note">{t('mobile.agencies.otherwise')}</p>}
    </Page>
  )
}

function AgencyCard({ agency: { id, kind, name, address, phone, hours } }: { agency: Agency }) {
  const t = useT()
  return (
    <section className="card" aria-label={name}>
      <h2>{name}</h2>
      {address === '' && phone === '' && hours === '' ? (
        <p className="note">{t('mobile.agencies.nothingYet')}</p>
      ) : (
        <Facts
          rows={[
            [t('mobile.agencies.address'), address === '' ? '—' : address],
            [t('mobile.agencies.hours'), hours === '' ? '—' : hours],
          ]}
        />
      )}
      {phone !== '' && (
        <a className="button outline wide" href={`tel:${phone}`}>
          {t('mobile.agencies.ring', { phone })}
        </a>
      )}
      {(kind === 'STATION' || kind === 'SERVICE_CENTRE') && (
        <Link className="button outline wide" href={`/stations/${id}`}>
          {t('mobile.agencies.more')}
        </Link>
      )}
    </section>
  )
}
