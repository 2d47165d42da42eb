import type { z } from 'zod'
import type { Preview } from '#contract/directory/organisations'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'

/** Shows the effects of a change, how many organisations and members it affects, and anything that blocks it. */
export function PreviewPart({ preview, waiting }: { preview: z.output<typeof Preview> | undefined; waiting: boolean }) {
  const t = useT()
  const localize = useLocalize()
  return (
    <section>
      <h3>{t('console.preview.title')}</h3>
      {preview === undefined ? (
        <p className="quiet">{t(waiting ? 'console.preview.waiting' : 'shared.loading')}</p>
      ) : (
        <>
          <ul className="effects points">
            {preview.effects.map((effect) => (
              <li key={effect.zh}>{localize(effect)}</li>
            ))}
          </ul>
          <p>
            <b>{t('console.preview.affected', { organisations: preview.organisationsAffected, members: preview.membersAffected })}</b>
          </p>
          {preview.blockers.length > 0 && (
            <div role="alert">
              <ul className="blockers points">
                {preview.blockers.map((blocker) => (
                  <li key={blocker.zh}>
                    <StatusBadge tone="bad">{localize(blocker)}</StatusBadge>
                  </li>
                ))}
              </ul>
            </div>
          )}
          {preview.findings.length > 0 && (
            <>
              <h3>{t('console.preview.findings')}</h3>
              <ul className="effects points">
                {preview.findings.map((finding) => (
                  <li key={finding.ruleId}>
                    <StatusBadge tone={finding.excepted ? 'calm' : 'wait'}>{localize(finding.sentence)}</StatusBadge>
                  </li>
                ))}
              </ul>
            </>
          )}
        </>
      )}
    </section>
  )
}
