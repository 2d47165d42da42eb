/** Updates conflict rows when their organisation moves. */
import { createMovePathsProjection } from '#modules/directory/organisations'

export const organisationMovesProjection = createMovePathsProjection('sync', ['sync.conflict'])
