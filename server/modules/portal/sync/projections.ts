/** Open decisions follow their organisation when it moves. */
import { followingMoves } from '#modules/directory/organisations'

export const followOrganisations = followingMoves('sync', ['sync.conflict'])
