/** Updates conflict rows when their organisation moves. */
import { followingMoves } from '#modules/directory/organisations'

export const followOrganisations = followingMoves('sync', ['sync.conflict'])
