/** Read-only status of the activity pass (活动证). The home committee changes it through the registration's steps. */
import { passStates } from '#contract/party-life/floating'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { passTones, type Registration } from './labels.ts'

export function PassPart({ registration: { pass, ownHand } }: { registration: Registration }) {
  const t = useT()
  const language = useLanguage()
  return (
    <section aria-labelledby="float-pass">
      <h3 id="float-pass">{t('console.floating.pass.title')}</h3>
      {ownHand && <p className="note">{t('console.floating.pass.another')}</p>}
      {pass === null ? (
        <p className="quiet">{t('console.floating.pass.none')}</p>
      ) : (
        <DescriptionList
          facts={[
            [
              t('console.floating.pass.state'),
              <StatusBadge key="state" tone={passTones[pass.state]}>
                {t(passStates.words[pass.state])}
              </StatusBadge>,
            ],
            pass.reason !== '' && [t('console.floating.pass.reason'), pass.reason],
            [t('console.floating.pass.number'), <code key="number">{pass.number}</code>],
            [t('console.floating.pass.issuer'), pass.issuerName],
            [t('console.floating.pass.issuedOn'), formatDate(pass.issuedOn, language)],
            [t('console.floating.pass.validUntil'), formatDate(pass.validUntil, language)],
            [
              t('console.floating.pass.coSigned'),
              pass.coSignedOn === null
                ? t('console.floating.pass.notCoSigned')
                : t('console.floating.pass.coSignedBy', { name: pass.coSignedByName, day: formatDate(pass.coSignedOn, language) }),
            ],
          ]}
        />
      )}
    </section>
  )
}
