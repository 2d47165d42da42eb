/** Edits the place where floating members report in (报到地点). The public host search (找组织) shows it. */
import type { z } from 'zod'
import { type HostPlace, listHosts, putHostPlace } from '#contract/party-life/hosts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

type Place = z.output<typeof HostPlace>

export function HostPlacePage({ organisation }: { organisation: Organisation }) {
  const request = useOperation(listHosts, { query: { areaCode: organisation.county } })
  return (
    <div className="page">
      <QueryBoundary request={request}>
        {({ items }) => (
          <HostPlaceEditor
            key={organisation.id}
            organisation={organisation}
            place={items.find(({ organisationId }) => organisationId === organisation.id)}
          />
        )}
      </QueryBoundary>
    </div>
  )
}

const toFormValues = (place: Place | undefined) => ({
  address: place?.address ?? '',
  hours: place?.hours ?? '',
  languages: place?.languages.join('、') ?? '',
  route: place?.route ?? '',
  phone: place?.phone ?? '',
  takesIn: place?.takesIn ?? true,
  version: place?.version ?? 0,
})

/** Separators that users type between list items. */
const separators = /[、,，;；\s]+/

function HostPlaceEditor({ organisation, place: saved }: { organisation: Organisation; place: Place | undefined }) {
  const t = useT()
  const toast = useToast()
  const publishing = useAction(putHostPlace)
  const draft = useDraft(`float.where.${organisation.id}`, toFormValues(saved))
  const { address, hours } = draft.value

  return (
    <div className="columns">
      <section className="card" aria-labelledby="where">
        <h3 id="where">{t('console.floating.where.title')}</h3>
        <p className="quiet">{t('console.floating.where.note')}</p>
        <Form
          label={t('console.floating.where.title')}
          draft={draft}
          fields={{
            address: { type: 'text', label: t('console.floating.where.address'), longest: 120, wide: true },
            hours: {
              type: 'text',
              label: t('console.floating.where.hours'),
              hint: t('console.floating.where.hoursHint'),
              longest: 80,
              wide: true,
            },
            languages: {
              type: 'text',
              label: t('console.floating.where.languages'),
              hint: t('console.floating.where.languagesHint'),
              longest: 200,
              wide: true,
            },
            route: {
              type: 'text',
              label: t('console.floating.where.route'),
              hint: t('console.floating.where.routeHint'),
              longest: 200,
              lines: 2,
              wide: true,
            },
            phone: { type: 'text', label: t('console.floating.where.phone'), longest: 30, wide: true },
            takesIn: { type: 'yes/no', label: t('console.floating.where.takesIn') },
          }}
          ready={address.trim() !== '' && hours.trim() !== '' && (saved === undefined || draft.changed)}
          action={publishing}
          onSend={({ languages, ...typed }) =>
            publishing.run({
              params: { organisationId: organisation.id },
              body: { ...typed, languages: languages.split(separators).filter(Boolean) },
            })
          }
          onDone={() => toast(t('console.floating.where.saved'))}
          submitLabel={t('console.floating.where.publish')}
        />
      </section>
      <section className="card" aria-labelledby="shown">
        <h3 id="shown">{t('console.floating.where.shown')}</h3>
        {saved === undefined ? (
          <p className="quiet">{t('console.floating.where.none')}</p>
        ) : (
          <>
            <p>
              <StatusBadge tone={saved.takesIn ? 'ok' : 'calm'}>
                {t(saved.takesIn ? 'console.floating.where.takes' : 'console.floating.where.takesNot')}
              </StatusBadge>
            </p>
            <DescriptionList
              facts={[
                [t('console.floating.where.name'), saved.organisationName],
                [t('console.floating.where.area'), saved.areaName],
                [t('console.floating.where.address'), saved.address],
                [t('console.floating.where.hours'), saved.hours],
                [t('console.floating.where.languages'), saved.languages.join('、')],
                [t('console.floating.where.route'), saved.route],
                [t('console.floating.where.phone'), saved.phone],
                [
                  t('console.floating.where.activities'),
                  saved.activities.length === 0
                    ? t('console.floating.where.noActivities')
                    : saved.activities.map(({ title }) => title).join('、'),
                ],
              ]}
            />
          </>
        )}
      </section>
    </div>
  )
}
