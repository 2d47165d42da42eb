/** Subordinate organisations that need help, longest waiting first, with the reason and a suggested action. */
import { Link } from 'wouter'
import { listToHelp } from '#contract/party-life/duties'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { formatUnmetDuty } from '../../shared/party-life/duties/ruleName.ts'
import { SecretaryPhone } from '../party-life/duties/SecretaryPhone.tsx'
import { useToday } from '../ui/field/today.ts'
import { QueryBoundary } from '../ui/QueryBoundary.tsx'
import { pathTo } from '../ui/urls.ts'

export function NeedsHelpSection({ organisationId, maxItems = 6 }: { organisationId: string; maxItems?: number }) {
  const t = useT()
  const localize = useLocalize()
  const today = useToday()
  const request = useOperation(listToHelp, { params: { organisationId }, query: { order: 'waiting', limit: maxItems } })
  return (
    <section aria-labelledby="below">
      <h2 id="below">{t('console.today.help')}</h2>
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="quiet">{t('console.today.noHelp')}</p>
          ) : (
            <>
              <p className="quiet">
                {t('console.today.helpNote')}{' '}
                <Link href={`${pathTo(organisationId, 'duties')}?view=help`}>{t('console.today.helpAll')}</Link>
              </p>
              <ul className="to-do card lined">
                {items.map(({ organisationId: id, organisationName, trail, others, secretary, items: [first, ...more] }) => (
                  <li key={id}>
                    <div>
                      <b>{others ? t('shared.lacking.others', { name: placeName(organisationName) }) : placeName(organisationName)}</b>{' '}
                      {trail !== '' && <small>{placeName(trail, 'short')}</small>}
                      {first && (
                        <p>
                          {formatUnmetDuty(first, t)} {localize(first.help)}{' '}
                          {!others && more.length > 0 && t('console.today.more', { count: more.length })}
                        </p>
                      )}
                      {secretary && <SecretaryPhone secretary={secretary} />}
                    </div>
                    <Link
                      href={`${pathTo(others && secretary ? secretary.organisationId : id, 'duties')}?until=${today}&state=UNMET`}
                      className="button outline"
                    >
                      {t('console.today.look')}
                    </Link>
                  </li>
                ))}
              </ul>
            </>
          )
        }
      </QueryBoundary>
    </section>
  )
}
