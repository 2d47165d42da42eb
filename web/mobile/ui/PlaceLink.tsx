import { type PlaceLinkProps, PlaceLinkTo } from '../../shared/PlaceLink.tsx'

/** Link that uses the router for mobile pages, and a full page load for the console, which also works on phones. */
export const PlaceLink = (link: PlaceLinkProps) => <PlaceLinkTo {...link} path={link.href.startsWith('/console') ? null : link.href} />
