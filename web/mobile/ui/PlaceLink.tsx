import { type PlaceLinkProps, PlaceLinkTo } from '../../shared/PlaceLink.tsx'

/** What is done at a desk opens the office face, which the phone shows too. */
export const PlaceLink = (link: PlaceLinkProps) => <PlaceLinkTo {...link} path={link.href.startsWith('/console') ? null : link.href} />
