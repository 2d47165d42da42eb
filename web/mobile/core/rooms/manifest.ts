import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('./RoomPages.tsx')

export const rooms: Feature = {
  translations: () => import('../../../shared/core/rooms/translations.ts'),
  pages: [
    page('/invited/:invitationId', async () => (await chunk()).GuestInvitationPage, { public: true }),
    page('/rooms/:roomId', async () => (await chunk()).RoomPage),
    page('/meetings/:organisationId/:gatheringId/video', async () => (await chunk()).GatheringByVideo, { switchPost: true }),
  ],
}
