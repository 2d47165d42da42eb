/** Home page card for a floating member: registration status, next step, and a link to the pass. */
import { Link } from 'wouter'
import { floatStateLabels, isAway } from '#rules'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { Icon } from '../../ui/Icon.tsx'
import { sortByUrgency, getNextStepKey, getNextStepValues, type Registration } from './model.ts'
import { PassCertificate } from './pass/PassCertificate.tsx'
import './translations.ts'

export function AwayCard({ registration }: { registration: Registration }) {
  const t = useT()
  const localize = useLocalize()
  if (!isAway(registration.state)) return null
  const late = sortByUrgency(registration.clocks).find((clock) => clock.late)
  const actions = (
    <div className="card-acts">
      {registration.may.includes('REPORT_IN') ? (
        <Link href="/floating/hosts" className="button outline small">
          {t('mobile.floating.findHost')}
        </Link>
      ) : (
        <Link href="/floating/month" className="button outline small">
          {t('mobile.floating.month.title')}
        </Link>
      )}
      {registration.pass !== null && (
        <Link href="/pass" className="button small">
          {t('mobile.pass.show')}
        </Link>
      )}
    </div>
  )
  if (registration.pass?.state === 'ACTIVE') {
    const { number, validUntil } = registration.pass
    const status = (
      <Link href="/floating" className="year-link">
        {late === undefined ? localize(floatStateLabels[registration.state]) : <span className="late">{t('passFace.overdue')}</span>}
        <Icon name="forward" />
      </Link>
    )
    return (
      <PassCertificate
        name={registration.name}
        pass={{ number, validUntil, coSignedByName: registration.destinationName }}
        footer={
          <div>
            {status}
            {actions}
          </div>
        }
      />
    )
  }
  return (
    <section aria-labelledby="away">
      <h2 id="away">{t('mobile.floating.card.title')}</h2>
      <article className={`card duty-card${late === undefined ? '' : ' late-edge'}`}>
        <h3>
          <Link href="/floating" className="year-link">
            <span>
              {[registration.destinationName, localize(floatStateLabels[registration.state])].filter((part) => part !== '').join('，')}
            </span>
            <Icon name="forward" />
          </Link>
        </h3>
        <p className={late === undefined ? 'quiet' : 'late'}>
          {late === undefined
            ? t(`mobile.floating.next.${getNextStepKey(registration)}`, getNextStepValues(registration))
            : localize(late.sentence)}
        </p>
        {actions}
      </article>
    </section>
  )
}
