import { type Feature, isMember, page, permitted } from '../../ui/feature.ts'

const chunk = () => import('../../pages/training.ts')

export const training: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/training', async () => (await chunk()).MyClasses),
    page('/training/:classId', async () => (await chunk()).ClassPage),
    page('/training/:classId/roll/:organisationId', async () => (await chunk()).RollCall),
    page('/exams/:attemptId', async () => (await chunk()).ExamPage),
  ],
  menu: [
    {
      section: 'life',
      order: 22,
      href: '/training',
      title: { zh: '我的培训', en: 'My classes' },
      icon: 'people',
      keywords: '培训班 考试 签到 课表 结业证书',
      visible: (viewer) => isMember(viewer) || permitted('publish:study')(viewer),
    },
  ],
}
