/** Lists the subordinate organisations whose duties are overdue the longest (哪里要帮一把), each with the duty and a suggested action. */
import { listToHelp } from '#contract/party-life/duties'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { periodNameWithYear } from '../../shared/period.ts'
import { useOperation } from '../../shared/query.ts'
import { dutyName } from '../../shared/party-life/duties/ruleName.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'

const maxItems = 3
const refetchMilliseconds = 60_000

export function NeedsHelpList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const localize = useLocalize()
  const request = useOperation(
    listToHelp,
    { params: { organisationId }, query: { order: 'waiting', limit: maxItems } },
    { refetchInterval: refetchMilliseconds },
  )
  const items = request.data?.items ?? []
  if (items.length === 0) return null
  return (
    <section className="help" aria-labelledby="help">
      <h2 id="help">{t('screen.help.title')}</h2>
      <ul>
        {items.map(({ organisationId: id, organisationName, items: [first] }) => (
          <li key={id}>
            <ScreenLink to={`/o/${id}`} way={id}>
              <b>{placeName(organisationName)}</b>
              {first && (
                <span>
                  {first.period !== '-' && periodNameWithYear(first.period, t)} {dutyName(first, t)}
                </span>
              )}
              {first && <small>{localize(first.help)}</small>}
            </ScreenLink>
          </li>
        ))}
      </ul>
    </section>
  )
}
