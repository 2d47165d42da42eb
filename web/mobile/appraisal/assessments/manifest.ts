import { holds } from '#contract/roles'
import { type Feature, page, permittedInOwnOrganisation } from '../../ui/feature.ts'

export const assessments: Feature = {
  pages: [
    page('/assessed/:sessionId?', async () => (await import('./assessed/UnitAssessment.tsx')).UnitAssessment),
    page('/assessing', async () => (await import('./assessing/AssessmentSchedulePage.tsx')).AssessmentSchedulePage),
    page('/sessions/:sessionId?', async () => (await import('./sessions/Sessions.tsx')).Sessions),
    page('/appraisal/:organisationId/:year', async () => (await import('./appraisal/Appraisal.tsx')).Appraisal),
  ],
  menu: [
    {
      section: 'branch',
      order: 90,
      href: '/assessed',
      title: { zh: '年终考核', en: 'Year-end assessment' },
      icon: 'chart',
      visible: permittedInOwnOrganisation('answer:assessment'),
    },
    {
      section: 'life',
      order: 50,
      href: '/assessing',
      title: { zh: '我的考核安排', en: 'My assessment schedule' },
      icon: 'calendar',
      visible: ({ me }) => me.posts.some(({ role }) => role === 'EXPERT' || holds(role, 'answer:assessment', true)),
    },
  ],
}
