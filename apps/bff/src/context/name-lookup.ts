/** Lets slow connections to a host name succeed. Import this before the first connection is made. */
import { skipAddressesWithoutRoute } from '@proxpanel/adapters/host/network/routed-lookup';

skipAddressesWithoutRoute();
