import { useQuery } from '@tanstack/react-query'
import type { ReturnsOf } from '#contract/operation'
import { listDoorChecks, type putDoorCheck } from '#contract/party-life/passes'
import { type Trust, verify } from '#pass'
import { showTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { may } from '../../meetings/meeting/gathering.ts'
import { type Check, checksOf, waitingOf, whoIn } from './checks.ts'

export const decisionOf = ({ admitted }: { admitted: boolean }) => (admitted ? 'admitted' : 'refused')

/** Returns the checks made on this device: those since the app started, and earlier ones still in the outbox. */
export function useLocal(gatheringId: string, trust: Trust): readonly Check[] {
  const { waiting } = useSync()
  const made = checksOf(gatheringId)
  const older = waitingOf(waiting, gatheringId).filter(({ id }) => made.every((check) => check.id !== id))
  const read = useQuery({
    queryKey: ['door', gatheringId, older.map(({ id }) => id).join(' ')],
    queryFn: () =>
      Promise.all(
        older.map(async ({ id, presented, deviceAt, admitted, name }): Promise<Check> => {
          const who = whoIn(await verify(presented, trust, new Date(deviceAt)))
          return { id, ...who, name: who.name || (name ?? ''), admitted, at: deviceAt }
        }),
      ),
    enabled: older.length > 0,
    networkMode: 'always',
    retry: false,
  })
  return [...made, ...(older.length > 0 ? (read.data ?? []) : [])].toSorted((one, other) => other.at.localeCompare(one.at))
}

/** Shows the server's verdict unless it is valid. A typed pass number can be verified only by the server. */
function Said({ check }: { check: ReturnsOf<typeof putDoorCheck> | undefined }) {
  const localize = useLocalize()
  return check === undefined || check.outcome.startsWith('VALID') ? null : <small>{localize(check.sentence)}</small>
}

/** Lists the gathering's door checks from this device and from other devices. */
export function Checks({ organisationId, gatheringId, trust }: { organisationId: string; gatheringId: string; trust: Trust }) {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const { waiting } = useSync()
  const local = useLocal(gatheringId, trust)
  const record = useOperation(
    listDoorChecks,
    { params: { organisationId }, query: { gatheringId, limit: 200 } },
    { enabled: may(post, 'read:floating') },
  )
  const onRecord = new Map(record.data?.items.map((check) => [check.id, check]))
  const waits = new Set(waitingOf(waiting, gatheringId).map(({ id }) => id))
  const others = (record.data?.items ?? []).filter(({ id }) => local.every((check) => check.id !== id))
  return (
    <>
      <section aria-labelledby="door-checks">
        <h2 id="door-checks">{t('mobile.door.list')}</h2>
        {local.length === 0 ? (
          <p className="nothing">{t('mobile.door.listNone')}</p>
        ) : (
          <ul className="rows card">
            {local.map((check) => (
              <li key={check.id}>
                <div>
                  <span>
                    {check.name === '' ? t('mobile.door.unknown') : check.name}
                    <small>{[showTime(check.at, language), check.branch].filter((part) => part !== '').join(' · ')}</small>
                    <Said check={onRecord.get(check.id)} />
                    {onRecord.get(check.id)?.elsewhere === true && <small className="late">{t('mobile.door.elsewhere')}</small>}
                  </span>
                  <b>
                    {t(`mobile.door.${decisionOf(check)}`)}
                    <small className={waits.has(check.id) ? 'wait' : 'ok'}>
                      {t(waits.has(check.id) ? 'mobile.door.waits' : onRecord.has(check.id) ? 'mobile.door.seen' : 'mobile.door.sent')}
                    </small>
                  </b>
                </div>
              </li>
            ))}
          </ul>
        )}
      </section>
      {others.length > 0 && (
        <section aria-labelledby="door-record">
          <h2 id="door-record">{t('mobile.door.others')}</h2>
          <ul className="rows card">
            {others.map((check) => (
              <li key={check.id}>
                <div>
                  <span>
                    {check.name === '' ? t('mobile.door.unknown') : check.name}
                    <small>{[showTime(check.at, language), check.branch, check.byName].filter((part) => part !== '').join(' · ')}</small>
                    <Said check={check} />
                    {check.note !== '' && <small>{check.note}</small>}
                    {check.elsewhere && <small className="late">{t('mobile.door.elsewhere')}</small>}
                  </span>
                  <b>{t(`mobile.door.${decisionOf(check)}`)}</b>
                </div>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  )
}
