import { areas } from '../../ui/areas.ts'
import { defineFeature } from '../../ui/feature.ts'

export const privacy = defineFeature({
  translations: () => import('../../../shared/portal/privacy/translations.ts'),
  pages: {
    privacyRequests: {
      title: { zh: '个人信息申请', en: 'Privacy requests' },
      keywords: 'gerenxinxishenqing grxxsq 注销 撤回同意',
      area: areas.safety,
      order: 65,
      path: '/privacy-requests',
      needs: ['handle:privacy'],
      // Other handlers get few requests, and open them from their tasks.
      notInMenuIf: ({ role }) => role !== 'SECURITY_ADMIN',
      load: async () => (await import('./PrivacyRequestsPage.tsx')).PrivacyRequestsPage,
    },
    unusedFiles: {
      title: { zh: '未使用的文件', en: 'Unused uploads' },
      keywords: 'weishiyongdewenjian wsydwj 文件空间 清理',
      area: areas.me,
      order: 60,
      path: '/me/unused-files',
      load: async () => (await import('./UnusedFilesPage.tsx')).UnusedFilesPage,
    },
  },
})
