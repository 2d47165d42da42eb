import { areas } from '../areas.ts'
import { defineFeature } from '../../console/ui/feature.ts'

export const files = defineFeature({
  pages: {
    files: {
      title: { zh: '干部档案', en: 'Files' },
      keywords: 'files',
      area: areas.cadres,
      order: 10,
      path: '/files',
      needs: ['read:personnel'],
      load: async () => (await import('./FilesPage.tsx')).FilesPage,
    },
  },
})
