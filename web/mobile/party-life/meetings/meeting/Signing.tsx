/** The record's signatures and the host's sign button. */
import { signRecord } from '#contract/party-life/record'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { Advice } from './Advice.tsx'
import type { Gathering } from './gathering.ts'

export function Signatures({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  if (gathering.signatures.length === 0) return null
  return (
    <section className="card" aria-labelledby="signatures">
      <h2 id="signatures">{t('mobile.sign.title')}</h2>
      <dl className="facts">
        {gathering.signatures.map(({ as, name, at }) => (
          <div key={as}>
            <dt>{t(as === 'HOST' ? 'shared.record.host' : 'shared.record.recorder')}</dt>
            <dd>
              {name} {formatDateTime(at, language)}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

/** Lets a host who acts in a member post sign the record shown above. */
export function SignRecordButton({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const { run, busy, problem } = useAction(signRecord)
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  return (
    <>
      <Advice gathering={gathering} />
      <ErrorMessage problem={problem} />
      <p className="note">{t('mobile.sign.consequence')}</p>
      <div className="acts">
        <button
          type="button"
          className="button"
          disabled={busy}
          onClick={() => void run({ params, body: { version: gathering.version } }).catch(() => {})}
        >
          {t('mobile.sign.do')}
        </button>
      </div>
    </>
  )
}
