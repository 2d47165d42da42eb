/** Exhibition hall pages (展厅): the list of halls, one hall, and one exhibit. They need no sign-in. */
import { Link } from 'wouter'
import type { ReturnsOf } from '#contract/operation'
import { getOpenEntry, listOpenEntries, listRegisters } from '#contract/directory/registers'
import type { CompiledCondition, Form } from '#procedures'
import { formatCaseAnswers } from '../../../shared/core/cases/caseAnswers.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Availability } from '../../education/exhibition/Availability.tsx'
import '../../../shared/education/exhibition/translations.ts'
import { Article } from '../../party-life/study/Article.tsx'

type Entry = ReturnsOf<typeof getOpenEntry>
type RegisterCode = 'halls' | 'exhibits'

const getText = ({ answers }: Entry, key: string): string => {
  const answer = answers[key]
  return typeof answer === 'string' ? answer : ''
}

const useEntry = (register: RegisterCode, entryId: string) => useOperation(getOpenEntry, { params: { register, entryId } })

/** Returns a function that formats all fields of an entry except its name and description. */
function useFacts(register: RegisterCode) {
  const localize = useLocalize()
  const fields = useOperation(listRegisters, {}).data?.items.find(({ code }) => code === register)?.fields ?? {}
  return ({ answers: { name: _name, text: _text, ...answers } }: Entry) =>
    formatCaseAnswers(fields as unknown as Form<CompiledCondition>, answers, localize)
}

export function Halls() {
  const t = useT()
  const request = useOperation(listOpenEntries, { params: { register: 'halls' }, query: { limit: 100 } })
  return (
    <Page title={t('mobile.halls.title')} back="/services">
      <LinkList rows={[{ href: '/exhibition', name: t('visits.online'), note: t('visits.onlineNote') }]} />
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('mobile.halls.none')} />
          ) : (
            <LinkList
              rows={items.map((hall) => ({
                href: `/halls/${hall.id}`,
                name: getText(hall, 'name'),
                note: [getText(hall, 'address'), getText(hall, 'hours')].join('，'),
              }))}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

export function Hall({ id }: { id: string }) {
  const t = useT()
  const request = useEntry('halls', id)
  const factsOf = useFacts('halls')
  const of = request.data?.organisationId
  const exhibits = useOperation(
    listOpenEntries,
    { params: { register: 'exhibits' }, query: { limit: 200, ...(of === undefined ? {} : { of }) } },
    { enabled: of !== undefined },
  )
  return (
    <Page title={request.data === undefined ? t('mobile.halls.title') : getText(request.data, 'name')} back="/halls">
      <QueryBoundary request={request}>
        {(hall) => (
          <>
            <Facts rows={factsOf(hall)} />
            <Availability venue={{ entryId: id, organisationId: hall.organisationId, name: getText(hall, 'name') }} />
            <Link href="/services/visit" className="button wide">
              {t('mobile.halls.book')}
            </Link>
            {exhibits.data !== undefined && exhibits.data.items.length > 0 && (
              <section aria-labelledby="exhibits">
                <h2 id="exhibits">{t('mobile.halls.exhibits')}</h2>
                <LinkList
                  rows={exhibits.data.items.map((exhibit) => ({
                    href: `/exhibits/${exhibit.id}`,
                    name: getText(exhibit, 'name'),
                    note: [getText(exhibit, 'place'), getText(exhibit, 'from')].filter(Boolean).join('，'),
                  }))}
                />
              </section>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

export function Exhibit({ id }: { id: string }) {
  const t = useT()
  const request = useEntry('exhibits', id)
  const factsOf = useFacts('exhibits')
  return (
    <Page title={request.data === undefined ? t('mobile.halls.exhibits') : getText(request.data, 'name')} back="/halls">
      <QueryBoundary request={request}>
        {(exhibit) => (
          <>
            <h2>{t('mobile.halls.told')}</h2>
            <Article part={{ title: t('mobile.halls.told'), text: getText(exhibit, 'text') }} />
            <Facts rows={factsOf(exhibit)} />
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}
